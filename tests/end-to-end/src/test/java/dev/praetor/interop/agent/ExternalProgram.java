package dev.praetor.interop.agent;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs external programs. A missing program fails the test in CI and skips it elsewhere. */
public final class ExternalProgram {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private ExternalProgram() {}

    /** Requires a program on the {@code PATH}. */
    public static void require(String name) {
        requireOneOf(List.of(name));
    }

    /** Requires at least one of several equivalent programs on the {@code PATH}. */
    public static void requireOneOf(List<String> names) {
        boolean found = Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(directory -> names.stream().anyMatch(name -> Files.isExecutable(Path.of(directory, name))));
        Prerequisites.requireInstalled(found, String.join(" or ", names));
    }

    /** Runs a command that must succeed within three minutes, and returns its combined output. */
    public static String run(Path directory, Map<String, String> environment, String... command) {
        return runToExit(TIMEOUT, directory, environment, List.of(command)).assertSuccess();
    }

    /**
     * The result of a command.
     *
     * @param status the exit status
     * @param output standard output and standard error
     */
    public record Result(List<String> command, int status, String output) {

        /** Asserts that the command succeeded and returns its output. */
        public String assertSuccess() {
            assertThat(status).as("%s printed:%n%s", command, output).isZero();
            return output;
        }
    }

    /** Runs a command that must exit within the limit, with any status. */
    public static Result runToExit(
            Duration timeout, Path directory, Map<String, String> environment, List<String> command) {
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
            builder.environment().putAll(environment);
            Path output = Files.createTempFile(directory, "output", ".txt");
            Process process = builder.redirectOutput(output.toFile()).start();
            boolean exited = process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS);
            if (!exited) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
            String printed = Files.readString(output, StandardCharsets.UTF_8);
            assertThat(exited)
                    .as("%s ended in time; it printed:%n%s", command, printed)
                    .isTrue();
            return new Result(command, process.exitValue(), printed);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Copies a client from the test resources to a build directory. */
    public static void copy(String client, Path directory) {
        URL source = requireNonNull(ExternalProgram.class.getResource("/clients/" + client), client);
        try (Stream<Path> files = Files.list(Path.of(source.getPath()))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
