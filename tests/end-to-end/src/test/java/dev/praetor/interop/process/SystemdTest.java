package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the agent reports its state to the service manager (sd_notify(3); docs/operate/setup/systemd.md). */
@Tag("slow")
@Tag("soak")
final class SystemdTest {

    @TempDir
    private Path directory;

    private final BlockingQueue<String> notifications = new LinkedBlockingQueue<>();
    private EventLoopGroup loop;

    @BeforeEach
    void listen() throws InterruptedException {
        assumeTrue(Epoll.isAvailable());
        loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        new Bootstrap()
                .group(loop)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                        notifications.add(packet.content().toString(StandardCharsets.US_ASCII));
                    }
                })
                .bind(new DomainSocketAddress(
                        directory.resolve("notify").toAbsolutePath().toString()))
                .sync();
    }

    @AfterEach
    void stop() {
        if (loop != null) {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    @Test
    void notifiesSystemdOfStartReloadAndStop() throws IOException, InterruptedException {
        try (TestAgent agent = TestAgent.launch(wrapper(), directory, List.of("-dev"))) {
            assertThat(next()).as(agent.log()).isEqualTo("READY=1");
            agent.awaitLeader();
            assertThat(agent.put("/v1/agent/reload", "").statusCode()).isEqualTo(200);
            assertThat(next()).startsWith("RELOADING=1\nMONOTONIC_USEC=");
            assertThat(next()).isEqualTo("READY=1\nSTATUS=");
            agent.terminate();
            assertThat(next()).isEqualTo("STOPPING=1");
            assertThat(notifications).isEmpty();
        }
    }

    @Test
    void unitFailsTheReloadOfABrokenFileWithoutAToken() throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("own.hcl"), "");
        List<String> flags =
                List.of("-dev", "-config-file=" + file, "-hcl=acl { enabled = true, default_policy = \"deny\" }");
        try (TestAgent agent = TestAgent.launch(wrapper(), directory, flags)) {
            assertThat(next()).as(agent.log()).isEqualTo("READY=1");
            Files.writeString(file, "broken {");
            assertThat(execReload(agent)).isEqualTo(2);
            assertThat(next()).startsWith("RELOADING=1");
            assertThat(next()).isEqualTo("READY=1\nSTATUS=Reload failed: failed to parse " + file + " (see the log)");

            Files.writeString(file, "disable_coordinates = true");
            assertThat(execReload(agent)).isZero();
            agent.terminate();
            assertThat(agent.log())
                    .containsPattern("(?m)^<3>.*Reload config failed")
                    .containsPattern("(?m)^<4>.*only after a restart")
                    .containsPattern("(?m)^<6>.*Exit code");
        }
    }

    @Test
    void scriptsInheritNeitherSystemdsVariablesNorTheLaunchersLocale() throws IOException {
        List<String> flags = List.of("-dev", "-enable-script-checks");
        try (TestAgent agent = TestAgent.launch(wrapper(), directory, flags)) {
            agent.awaitLeader();
            Path seen = directory.resolve("environment");
            assertThat(agent.put("/v1/agent/check/register", """
                {"Name": "env", "Interval": "1s", "Args": ["sh", "-c", "env >$0.new; mv $0.new $0", "%s"]}
                """.formatted(seen))
                            .statusCode())
                    .isEqualTo(200);
            Awaitility.await().until(() -> Files.exists(seen));
            assertThat(Files.readAllLines(seen))
                    .contains("LC_ALL=C", "CREDENTIALS_DIRECTORY=/credentials")
                    .map(line -> line.split("=", 2)[0])
                    .doesNotContain("NOTIFY_SOCKET", "PRAETOR_RELOAD_FILE", "JOURNAL_STREAM", "LC_CTYPE");
        }
        assertThat(Executable.root().resolve("packaging/packages/src/main/debian/praetor.service"))
                .content()
                .contains("Type=notify")
                .doesNotContain("NotifyAccess");
    }

    @Test
    void failedStartReportsItsCause() throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("own.hcl"), "broken {");
        try (TestAgent agent = TestAgent.launch(wrapper(), directory, List.of("-dev", "-config-file=" + file))) {
            assertThat(agent.awaitExit()).isEqualTo(1);
            assertThat(next()).isEqualTo("STATUS=Failed: failed to parse " + file + " (see the log)");
            assertThat(agent.log()).contains("<3>==> failed to parse");
        }
    }

    @Test
    void namesTheSocketUnitThatHoldsItsPortOnAnotherAddress() throws IOException {
        ExternalProgram.require("python3");
        int port = Ports.free(1).getFirst();
        Path manager = Files.writeString(directory.resolve("manager"), """
            #!/usr/bin/env python3
            import os, socket, sys
            held = socket.create_server(("127.0.0.1", %d))
            held.set_inheritable(True)
            os.environ.update(LISTEN_FDS="1", LISTEN_PID=str(os.getpid()))
            os.execv("%s", sys.argv)
            """.formatted(port, Executable.path()));
        Files.setPosixFilePermissions(manager, PosixFilePermissions.fromString("rwx------"));
        List<String> flags = List.of(
                "-data-dir=" + directory.resolve("data"),
                "-http-port=" + port,
                "-hcl=addresses { http = \"0.0.0.0\" }");
        try (TestAgent agent = TestAgent.launch(manager.toString(), directory, flags)) {
            assertThat(agent.awaitExit()).isEqualTo(1);
            assertThat(agent.log())
                    .contains("The service manager listens on 127.0.0.1:" + port + "; check ListenStream");
        }
    }

    @Test
    void redirectedOutputHasNoPriorities() throws InterruptedException {
        Map<String, String> environment = Map.of(
                "JOURNAL_STREAM",
                "1:1",
                "NOTIFY_SOCKET",
                directory.resolve("notify").toString());
        try (TestAgent agent = TestAgent.launch(directory, List.of("-dev", "-pid-file=" + directory), environment)) {
            assertThat(agent.awaitExit()).isEqualTo(1);
            assertThat(next()).startsWith("STATUS=Failed: ").containsIgnoringCase("pid");
            assertThat(agent.log()).contains("[ERROR]").doesNotContain("<3>");
        }
    }

    @Test
    void serverIsNotReadyUntilItJoins() throws IOException, InterruptedException {
        List<String> flags = List.of(
                "-server",
                "-bootstrap",
                "-data-dir",
                directory.resolve("data").toString(),
                "-retry-join",
                "127.0.0.1:1",
                "-retry-interval",
                "30s");
        try (TestAgent agent = TestAgent.launch(wrapper(), directory, flags)) {
            agent.awaitLeader();
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> agent.log().contains("Join cluster failed, will retry"));
            assertThat(agent.put("/v1/agent/reload", "").statusCode()).isEqualTo(200);
            agent.terminate();
            assertThat(next()).isEqualTo("STOPPING=1");
            assertThat(notifications).isEmpty();
        }
    }

    /** Runs the unit's reload command, and returns its exit status. */
    private int execReload(TestAgent agent) {
        Map<String, String> environment = Map.of(
                "UNIT",
                        Executable.root()
                                .resolve("packaging/packages/src/main/debian/praetor.service")
                                .toString(),
                "MAINPID", Long.toString(agent.process().pid()),
                "PRAETOR_RELOAD_FILE", directory.resolve("reload").toString());
        List<String> command = List.of("sh", "-c", "sed -n s/^ExecReload=//p \"$UNIT\" | sh");
        return ExternalProgram.runToExit(Duration.ofMinutes(1), directory, environment, command)
                .status();
    }

    /** Writes a wrapper script that sets systemd's variables. It declares the agent's log file as the journal. */
    private String wrapper() throws IOException {
        Path script = directory.resolve("praetor");
        Files.writeString(script, """
            #!/bin/sh
            export NOTIFY_SOCKET='%1$s/notify' PRAETOR_RELOAD_FILE='%1$s/reload' JOURNAL_STREAM="$(stat -Lc %%d:%%i /proc/$$/fd/1)"
            export CREDENTIALS_DIRECTORY=/credentials LC_ALL=C
            unset LC_CTYPE
            exec '%2$s' "$@"
            """.formatted(directory.toAbsolutePath(), Executable.path()));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return script.toString();
    }

    private String next() throws InterruptedException {
        return notifications.poll(60, TimeUnit.SECONDS);
    }
}
