package dev.praetor.interop.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A machine with its own system directories and processes, the distribution, and a fake {@code systemctl}. */
final class MirrorMachine implements AutoCloseable {

    static final Path SCRIPTS = Executable.root().resolve("tests/end-to-end/src/test/resources/mirror");

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path directory;
    private final Map<String, String> environment;
    private final Process holder;

    MirrorMachine(Path directory, Map<String, String> environment) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.environment = environment;
        List<String> probe = List.of("sh", "-c", "unshare -mnpf --mount-proc true");
        Prerequisites.assume(
                ExternalProgram.runToExit(TIMEOUT, directory, Map.of(), probe).status() == 0,
                "this test needs root on a machine that allows containers");
        String installed = "PATH=$PATH:/usr/sbin; which nginx haproxy pgbouncer psql pgrep && ls /etc/nginx";
        Prerequisites.requireInstalled(
                ExternalProgram.runToExit(TIMEOUT, directory, Map.of(), List.of("sh", "-c", installed))
                                .status()
                        == 0,
                "nginx with its configuration, HAProxy, PgBouncer, psql or pgrep");
        String home = Executable.root()
                .resolve("packaging/distribution/target/praetor")
                .toString();
        Path log = directory.resolve("log");
        holder = new ProcessBuilder("unshare", "-mpf", "--mount-proc", "sh", SCRIPTS + "/machine.sh", home)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().until(() -> Files.exists(directory.resolve("ready")) || !holder.isAlive());
        assertThat(holder.isAlive()).as(Files.readString(log)).isTrue();
    }

    Result attempt(String script) {
        String first =
                String.valueOf(holder.children().findFirst().orElseThrow().pid());
        String path = "PATH=/usr/local/bin:/usr/lib/praetor:$PATH:/usr/sbin\n";
        return ExternalProgram.runToExit(
                TIMEOUT,
                directory,
                environment,
                List.of("nsenter", "-m", "-p", "-t", first, "sh", "-ec", path + script));
    }

    String run(String script) {
        return attempt(script).assertSuccess();
    }

    void write(String path, String text) {
        run("cat >" + path + " <<'END'\n" + text + "\nEND");
    }

    /** Kills all of the machine's processes. */
    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        holder.onExit().join();
    }
}
