package dev.praetor.interop.fault.cluster;

import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Compiles the C sources in this suite's resources. */
final class CCompiler {

    private static final List<String> COMPILERS = List.of("cc", "gcc", "clang");

    /** The reason reported when a test needs a C compiler and none is installed. */
    static final String NO_COMPILER = "this machine has no C compiler (cc)";

    private CCompiler() {}

    /**
     * Compiles a source file for this machine.
     *
     * @param directory receives the source and the output
     * @param name the source file name
     * @param outputName the output file name
     * @param options compiler options, passed after the source file
     * @return the output file, or empty if there is no compiler
     */
    static Optional<Path> compile(Path directory, String name, String outputName, String... options)
            throws IOException {
        Optional<String> compiler =
                COMPILERS.stream().filter(Programs::isInstalled).findFirst();
        if (compiler.isEmpty()) {
            if (Prerequisites.isCi()) {
                throw new IllegalStateException(NO_COMPILER);
            }
            return Optional.empty();
        }
        Path source = directory.resolve(name);
        try (InputStream in = Objects.requireNonNull(CCompiler.class.getResourceAsStream("/fault/" + name), name)) {
            Files.write(source, in.readAllBytes());
        }
        Path target = directory.resolve(outputName);
        List<String> command =
                new ArrayList<>(List.of(compiler.get(), "-std=c23", "-O2", "-o", target.toString(), source.toString()));
        command.addAll(List.of(options));
        Programs.run(command);
        return Optional.of(target);
    }
}
