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

/** Runs programs that are not ours. A test whose program is missing says so loudly and counts as skipped. */
public final class OutsideProgram {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private OutsideProgram() {}

    /** Skips the test when the program is not on the path. */
    public static void require(String name) {
        requireOneOf(List.of(name));
    }

    /** Skips the test when none of these programs, which do the same under several names, is on the path. */
    public static void requireOneOf(List<String> names) {
        boolean found = Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(folder -> names.stream().anyMatch(name -> Files.isExecutable(Path.of(folder, name))));
        Prerequisites.requireInstalled(found, String.join(" or ", names));
    }

    /** Runs a command that has to succeed within three minutes, and returns what it printed, its errors among it. */
    public static String run(Path directory, Map<String, String> environment, String... command) {
        return end(LIMIT, directory, environment, List.of(command)).succeeded();
    }

    /**
     * How a command ended.
     *
     * @param status its exit status
     * @param printed its output, with its errors
     */
    public record Ended(List<String> command, int status, String printed) {

        /** What it printed; fails the test when it did not succeed. */
        public String succeeded() {
            assertThat(status).as("%s printed:%n%s", command, printed).isZero();
            return printed;
        }
    }

    /** Runs a command that has to end in time, with success or without. */
    public static Ended end(Duration limit, Path directory, Map<String, String> environment, List<String> command) {
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
            builder.environment().putAll(environment);
            Path output = Files.createTempFile(directory, "output", ".txt");
            Process process = builder.redirectOutput(output.toFile()).start();
            boolean ended = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
            if (!ended) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
            String printed = Files.readString(output, StandardCharsets.UTF_8);
            assertThat(ended)
                    .as("%s ended in time; it printed:%n%s", command, printed)
                    .isTrue();
            return new Ended(command, process.exitValue(), printed);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Copies the files of a client from the test resources to a folder where it can be built. */
    public static void copy(String client, Path directory) {
        URL source = requireNonNull(OutsideProgram.class.getResource("/clients/" + client), client);
        try (Stream<Path> files = Files.list(Path.of(source.getPath()))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
