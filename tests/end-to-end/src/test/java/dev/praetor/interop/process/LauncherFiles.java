package dev.praetor.interop.process;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The launcher's scripts and argument files, for tests that run them with a stand-in for {@code java}. */
final class LauncherFiles {

    /** A script that prints its arguments on one line, and expands the launcher's argument files as {@code java} does. */
    static final String PRINT_ARGUMENTS = """
        set -f
        for argument; do
            shift
            case $argument in
                @*.options) options=$(sed 's/#.*//' "${argument#@}") && set -- "$@" $options || exit ;;
                *) set -- "$@" "$argument" ;;
            esac
        done
        echo "$@"
        """;

    private LauncherFiles() {}

    /** Copies the files from the source tree into an installation, and edits their text. */
    static void install(Path home, UnaryOperator<String> edit) throws IOException {
        Path sources = Executable.root().resolve("packaging/distribution/src/main/launcher");
        try (Stream<Path> files = Files.walk(sources.resolve("lib"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = home.resolve(sources.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, edit.apply(Files.readString(file)));
            }
        }
        String launcher = edit.apply(Files.readString(Executable.root().resolve("praetor")));
        Files.setPosixFilePermissions(
                Files.writeString(home.resolve("praetor"), launcher), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
