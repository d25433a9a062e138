package dev.praetor.interop.packages;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Provides what the package tests need from the host: root privileges, system tools and the built packages. */
final class Outside {

    private static final Duration LIMIT = Duration.ofMinutes(15);

    private Outside() {}

    /**
     * Skips the test with a notice unless the file exists and the test runs as root with permission to mount in new
     * namespaces.
     */
    static void require(String file) throws IOException, InterruptedException {
        boolean able = "root".equals(System.getProperty("user.name"))
                && new ProcessBuilder("unshare", "-mnpf", "mount", "-t", "proc", "proc", "/proc")
                                .start()
                                .waitFor()
                        == 0;
        require(able, "root with permission to mount");
        Prerequisites.requireInstalled(Files.exists(Path.of(file)), file);
    }

    /** Skips the test with a notice if a prerequisite is missing. */
    static void require(boolean there, String what) {
        Prerequisites.assume(there, "this test needs " + what);
    }

    /**
     * Bootstraps a fresh Debian system in a directory. Skips the test with a notice if Debian's packages are
     * unavailable.
     */
    static Path debian(Path folder, String release) {
        Path root = folder.resolve("system");
        download(folder, Stream.of("debootstrap", "--variant=minbase", release, root.toString()));
        return root;
    }

    /** Unpacks Debian packages into a directory. Skips the test with a notice if they are unavailable. */
    static Path debianFiles(Path folder, String architecture, String... packages) {
        Path root = folder.resolve("system");
        Path script = Executable.root().resolve("build/packages/src/main/build/debian-files.sh");
        download(
                folder,
                Stream.concat(Stream.of(script.toString(), architecture, root.toString()), Stream.of(packages)));
        return root;
    }

    private static void download(Path folder, Stream<String> command) {
        ExternalProgram.Ended ended = end(folder, command);
        require(ended.status() == 0, "Debian's packages; " + ended.command() + " printed " + ended.printed());
    }

    /** Returns the file in {@code build/packages/target} with the given suffix. */
    static Path made(String end) throws IOException {
        return find(end).orElseThrow(() -> new AssertionError("no file *" + end + " in build/packages/target"));
    }

    /**
     * Like {@link #made}, but skips the test if the file is missing. The build creates these files only if Debian's
     * packages are available.
     */
    static Path madeWithDebian(String end) throws IOException {
        Optional<Path> file = find(end);
        require(file.isPresent(), "build/packages/target/*" + end);
        return file.orElseThrow();
    }

    private static Optional<Path> find(String end) throws IOException {
        try (Stream<Path> files = Files.list(Executable.root().resolve("build/packages/target"))) {
            return files.filter(file -> file.toString().endsWith(end)).findFirst();
        }
    }

    /** Runs a script from the test resources in temporary mount, network and PID namespaces. */
    static String inside(String script, Path folder, Path... arguments) throws URISyntaxException {
        Stream<String> command =
                Stream.of("unshare", "-mnpf", "sh", script(script).toString());
        return end(folder, Stream.concat(command, Stream.of(arguments).map(Path::toString)))
                .succeeded();
    }

    /** Like {@link #inside}, but runs the script in the system at {@code root}. */
    static String within(Path root, String script, Path folder) throws URISyntaxException {
        return inside("enter.sh", folder, root, script(script));
    }

    private static Path script(String name) throws URISyntaxException {
        return Path.of(Objects.requireNonNull(Outside.class.getResource("/packages/" + name))
                .toURI());
    }

    static String run(Path folder, String... command) {
        return end(folder, Stream.of(command)).succeeded();
    }

    private static ExternalProgram.Ended end(Path folder, Stream<String> command) {
        return ExternalProgram.end(LIMIT, folder, Map.of(), command.toList());
    }
}
