package dev.praetor.interop.warm;

import dev.praetor.interop.agent.AgentEnvironment;
import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A JVM with the packaged jars and the launcher's options, which runs one command line after another. Has one owner. */
public final class WarmJvm implements AutoCloseable {

    /** The status of a command line whose JVM exited, as a shell reports it for SIGKILL. */
    static final int KILLED = 137;

    private final Process process;
    private final DataOutputStream requests;
    private final BufferedReader responses;

    private WarmJvm(Process process) {
        this.process = process;
        this.requests = new DataOutputStream(process.getOutputStream());
        this.responses = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Returns whether tests may use warm JVMs instead of a process for each agent or command. */
    public static boolean isAllowed() {
        return !AgentEnvironment.SOAK && System.getProperty("praetor.executable") == null;
    }

    /**
     * Starts a JVM for CLI commands.
     *
     * @param scratch a directory for the JVM's own files
     */
    public static WarmJvm forCommands(Path launcher, Path workingDirectory, Path scratch) throws IOException {
        return start(launcher, List.of("members"), Map.of(), workingDirectory, scratch);
    }

    static WarmJvm forAgents(Path launcher, Map<String, String> environment, Path scratch) throws IOException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.putAll(AgentEnvironment.LONG_LIVED);
        return start(launcher, List.of("agent", "-server"), variables, scratch, scratch);
    }

    /** The launcher chooses the JVM options for {@code sample}, and passes them to a JDK that is only a script. */
    private static WarmJvm start(
            Path launcher, List<String> sample, Map<String, String> environment, Path workingDirectory, Path scratch)
            throws IOException {
        Path realJdk = Path.of(System.getProperty("java.home"));
        Path jdk = Files.createTempDirectory(scratch, "jdk");
        Files.copy(realJdk.resolve("release"), jdk.resolve("release"));
        writeScript(Files.createDirectory(jdk.resolve("bin")).resolve("java"), resource("java.sh"));
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of(launcher.toString()), sample.stream())
                        .toList())
                .directory(workingDirectory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", jdk.toString(),
                        "WARM_JDK", realJdk.toString(),
                        "WARM_MAIN", WarmMain.class.getName(),
                        "WARM_CLASSES", testClasses()));
        return new WarmJvm(builder.start());
    }

    private static String testClasses() {
        return WarmMain.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
    }

    static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(WarmJvm.class.getResourceAsStream("/warm/" + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static void writeScript(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Starts a command line, after the previous one has ended, and returns its future exit status. */
    public CompletableFuture<Integer> run(Invocation invocation) throws IOException {
        invocation.write(requests);
        requests.flush();
        return CompletableFuture.supplyAsync(
                this::readStatus, Thread.ofPlatform().daemon()::start);
    }

    private int readStatus() {
        try {
            return Integer.parseInt(responses.readLine());
        } catch (IOException | NumberFormatException exited) {
            return KILLED;
        }
    }

    /** Sends SIGINT. */
    void interrupt() throws IOException, InterruptedException {
        if (process.isAlive()) {
            new ProcessBuilder("sh", "-c", "kill -INT " + process.pid()).start().waitFor();
        }
    }

    /** Kills the JVM and waits for it to exit. Idempotent, and may be called from any thread. */
    @Override
    public void close() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
