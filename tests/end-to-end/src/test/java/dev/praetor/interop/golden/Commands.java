package dev.praetor.interop.golden;

import dev.praetor.interop.warm.Invocation;
import dev.praetor.interop.warm.WarmJvm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Runs the CLI commands of one scenario, as processes or in a {@link WarmJvm}. Owned by one replay. */
final class Commands implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 60;

    /** The recordings rely on the time that a process takes to start, during which the agent catches up. */
    private static final Duration START_TIME = Duration.ofMillis(200);

    /** These handle signals, share their streams with a child or set up the process's log. */
    private static final Set<String> NEED_A_PROCESS =
            Set.of("agent", "debug", "envoy", "exec", "lock", "monitor", "proxy", "watch");

    private final Path executable;
    private final Path workingDirectory;
    private final Path scratch;
    private final boolean warm;
    private @Nullable WarmJvm jvm;

    record Result(int status, String output, String error) {}

    /** Creates a runner that keeps the commands' streams in {@code scratch}. */
    Commands(Path executable, Path workingDirectory, Path scratch, boolean warm) {
        this.executable = executable;
        this.workingDirectory = workingDirectory;
        this.scratch = scratch;
        this.warm = warm;
    }

    Result run(List<String> arguments, Map<String, String> environment, String input)
            throws IOException, InterruptedException {
        if (!warm || needsProcess(arguments)) {
            return runProcess(arguments, environment, input);
        }
        Thread.sleep(START_TIME);
        if (jvm == null) {
            jvm = WarmJvm.forCommands(executable, workingDirectory, scratch);
        }
        Path out = Files.writeString(scratch.resolve("out"), "");
        Path error = Files.writeString(scratch.resolve("error"), "");
        Path in = Files.write(scratch.resolve("in"), input.getBytes(StandardCharsets.UTF_8));
        try {
            int status = jvm.run(new Invocation(arguments, environment, in, out, error))
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return new Result(status, text(Files.readAllBytes(out)), text(Files.readAllBytes(error)));
        } catch (ExecutionException | TimeoutException e) {
            close();
            throw new IOException("the command did not end: " + arguments, e);
        }
    }

    private static boolean needsProcess(List<String> arguments) {
        return arguments.stream().limit(2).anyMatch(NEED_A_PROCESS::contains)
                || arguments.stream().anyMatch(argument -> argument.contains("/dev/std"));
    }

    private Result runProcess(List<String> arguments, Map<String, String> environment, String input)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(executable.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).directory(workingDirectory.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        CompletableFuture<String> output = read(process.getInputStream());
        CompletableFuture<String> error = read(process.getErrorStream());
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The command may exit without reading its input.
        }
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException("the command did not end: " + command);
        }
        return new Result(process.exitValue(), output.join(), error.join());
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return text(stream.readAllBytes());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n");
    }

    @Override
    public void close() {
        if (jvm != null) {
            jvm.close();
            jvm = null;
        }
    }
}
