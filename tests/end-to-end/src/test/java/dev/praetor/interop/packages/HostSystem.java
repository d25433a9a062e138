package dev.praetor.interop.packages;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Provides what the package tests need from the host: root privileges, system tools and the built packages. */
final class HostSystem {

    private static final Duration LIMIT = Duration.ofMinutes(15);

    private HostSystem() {}

    /**
     * Skips the test with a notice unless the file exists and the test runs as root with permission to mount in new
     * namespaces.
     */
    static void require(String file) throws IOException, InterruptedException {
        boolean canMount = "root".equals(System.getProperty("user.name"))
                && new ProcessBuilder("unshare", "-mnpf", "mount", "-t", "proc", "proc", "/proc")
                                .start()
                                .waitFor()
                        == 0;
        require(canMount, "root with permission to mount");
        Prerequisites.requireInstalled(Files.exists(Path.of(file)), file);
    }

    /** Skips the test with a notice if a prerequisite is missing. */
    static void require(boolean present, String prerequisite) {
        Prerequisites.assume(present, "this test needs " + prerequisite);
    }

    /**
     * Bootstraps a fresh Debian system in a directory. Skips the test with a notice if Debian's packages are
     * unavailable.
     */
    static Path debian(Path directory, String release) {
        Path root = directory.resolve("system");
        download(directory, Stream.of("mmdebstrap", "--mode=root", "--variant=minbase", release, root.toString()));
        return root;
    }

    /** Unpacks Debian packages into a directory. Skips the test with a notice if they are unavailable. */
    static Path debianFiles(Path directory, String architecture, String... packages) {
        Path root = directory.resolve("system");
        Path script = Executable.root().resolve("packaging/packages/src/main/build/debian-files.sh");
        download(
                directory,
                Stream.concat(Stream.of(script.toString(), architecture, root.toString()), Stream.of(packages)));
        return root;
    }

    private static void download(Path directory, Stream<String> command) {
        ExternalProgram.Result result = runToExit(directory, command);
        require(result.status() == 0, "Debian's packages; " + result.command() + " printed " + result.output());
    }

    /** Returns the file in {@code packaging/packages/target} with the given suffix. */
    static Path builtPackage(String suffix) throws IOException {
        return find(suffix)
                .orElseThrow(() -> new AssertionError("no file *" + suffix + " in packaging/packages/target"));
    }

    /**
     * Like {@link #builtPackage}, but skips the test if the file is missing. The build creates these files only if
     * Debian's packages are available.
     */
    static Path builtOnDebian(String suffix) throws IOException {
        Optional<Path> file = find(suffix);
        require(file.isPresent(), "packaging/packages/target/*" + suffix);
        return file.orElseThrow();
    }

    private static Optional<Path> find(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(Executable.root().resolve("packaging/packages/target"))) {
            return files.filter(file -> file.toString().endsWith(suffix)).findFirst();
        }
    }

    /**
     * Runs a script from the test resources in temporary mount, network and PID namespaces. It gets its own
     * {@code /proc}, so that tools such as {@code userdel} do not see the processes of other tests.
     */
    static String runInNamespaces(String script, Path directory, Path... arguments) throws URISyntaxException {
        Stream<String> command = Stream.of(
                "unshare", "-mnpf", "--mount-proc", "sh", script(script).toString());
        return runToExit(directory, Stream.concat(command, Stream.of(arguments).map(Path::toString)))
                .assertSuccess();
    }

    /** Like {@link #runInNamespaces}, but runs the script in the system at {@code root}. */
    static String runInRoot(Path root, String script, Path directory) throws URISyntaxException {
        return runInNamespaces("enter.sh", directory, root, script(script));
    }

    private static Path script(String name) throws URISyntaxException {
        return Path.of(Objects.requireNonNull(HostSystem.class.getResource("/packages/" + name))
                .toURI());
    }

    static String run(Path directory, String... command) {
        return runToExit(directory, Stream.of(command)).assertSuccess();
    }

    private static ExternalProgram.Result runToExit(Path directory, Stream<String> command) {
        return ExternalProgram.runToExit(LIMIT, directory, AgentEnvironment.PRODUCTION, command.toList());
    }
}
