package dev.praetor.base.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

/** Checks the message format of Consul 1.21.4, and a daemon that starts late or restarts. */
final class SyslogSinkTest {

    private static final SyslogHeader HEADER = new SyslogHeader(SyslogFacility.LOCAL0, "consul", 42);

    @TempDir
    private Path directory;

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private EventLoopGroup loop;

    @BeforeEach
    void start() {
        assumeTrue(Epoll.isAvailable());
        loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    }

    @AfterEach
    void stop() {
        if (loop != null) {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private Channel daemon(Path socket) throws InterruptedException {
        return new Bootstrap()
                .group(loop)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                        received.add(packet.content().toString(StandardCharsets.UTF_8));
                    }
                })
                .bind(new DomainSocketAddress(socket.toString()))
                .sync()
                .channel();
    }

    private String next() throws InterruptedException {
        return received.poll(30, TimeUnit.SECONDS);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void writesPriorityTimeAndTag() {
        ZonedDateTime time = ZonedDateTime.of(2026, 11, 2, 7, 1, 5, 0, ZoneOffset.UTC);
        assertThat(HEADER.message(Level.INFO, bytes("agent: x\n"), time))
                .asString()
                .isEqualTo("<133>Nov  2 07:01:05 consul[42]: agent: x\n");
        SyslogHeader daemon = new SyslogHeader(SyslogFacility.DAEMON, "consul", 1);
        assertThat(daemon.message(Level.ERROR, bytes("x"), time)).asString().startsWith("<27>");
        assertThat(daemon.message(Level.WARN, bytes("x"), time)).asString().startsWith("<28>");
        assertThat(daemon.message(Level.DEBUG, bytes("x"), time)).asString().startsWith("<30>");
        assertThat(daemon.message(Level.TRACE, new byte[1 << 20], time)).hasSizeLessThan(40_000);
    }

    @Test
    void connectsToALateOrRestartedDaemon() throws IOException, InterruptedException {
        Path socket = directory.resolve("log");
        try (SyslogSink sink =
                new SyslogSink(List.of(directory.resolve("none").toString(), socket.toString()), HEADER)) {
            sink.write(Level.WARN, bytes("first\n"));
            Channel daemon = daemon(socket);
            assertThat(next()).startsWith("<132>").endsWith(" consul[42]: first\n");

            daemon.close().sync();
            Files.deleteIfExists(socket);
            daemon(socket);
            sink.write(Level.INFO, bytes("second\n"));
            assertThat(next()).startsWith("<133>").endsWith(": second\n");
        }
    }

    @Test
    @Timeout(60)
    void sendsLinesToAStreamSocketAndReconnects() throws IOException {
        Path socket = directory.resolve("log");
        try (ServerSocketChannel daemon =
                        ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
                SyslogSink sink = new SyslogSink(List.of(socket.toString()), HEADER)) {
            sink.write(Level.WARN, bytes("x".repeat(1 << 20) + "\n"));
            sink.write(Level.WARN, bytes("first\n"));
            try (BufferedReader lines = accept(daemon)) {
                assertThat(lines.readLine()).startsWith("<132>").endsWith("xxx");
                assertThat(lines.readLine()).startsWith("<132>").endsWith(" consul[42]: first");
            }

            sink.write(Level.INFO, bytes("second\n"));
            try (BufferedReader lines = accept(daemon)) {
                assertThat(lines.readLine()).endsWith(": second");
            }
        }
    }

    private static BufferedReader accept(ServerSocketChannel daemon) throws IOException {
        return new BufferedReader(Channels.newReader(daemon.accept(), StandardCharsets.UTF_8));
    }

    @Test
    void neverBlocksAndReportsDroppedLines() throws InterruptedException {
        Path socket = directory.resolve("log");
        try (SyslogSink sink = new SyslogSink(List.of(socket.toString()), HEADER)) {
            for (int i = 0; i < 20_000; i++) {
                sink.write(Level.INFO, bytes("line " + i + "\n"));
            }
            daemon(socket);
            assertThat(next()).endsWith(": line 0\n");
            assertThat(next()).matches("<132>.*: \\(1\\d{4} log lines dropped: syslog is too slow\\)\n");
        }
    }
}
