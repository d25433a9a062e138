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

/** The sources in C that lie among the resources of this suite. */
final class SourceInC {

    private static final List<String> COMPILERS = List.of("cc", "gcc", "clang");

    /** What a test says that needs one where nothing can compile it. */
    static final String NO_COMPILER = "this machine has no C compiler (cc)";

    private SourceInC() {}

    /**
     * Compiles one for this machine.
     *
     * @param directory gets the source and what is made of it
     * @param name of the source
     * @param made the name of what is made
     * @param options of the compiler, behind the source
     * @return what was made; nothing on a machine without a compiler
     */
    static Optional<Path> compile(Path directory, String name, String made, String... options) throws IOException {
        Optional<String> compiler =
                COMPILERS.stream().filter(Programs::isInstalled).findFirst();
        if (compiler.isEmpty()) {
            if (Prerequisites.isCi()) {
                throw new IllegalStateException(NO_COMPILER);
            }
            return Optional.empty();
        }
        Path source = directory.resolve(name);
        try (InputStream in = Objects.requireNonNull(SourceInC.class.getResourceAsStream("/fault/" + name), name)) {
            Files.write(source, in.readAllBytes());
        }
        Path target = directory.resolve(made);
        List<String> command =
                new ArrayList<>(List.of(compiler.get(), "-O2", "-o", target.toString(), source.toString()));
        command.addAll(List.of(options));
        Programs.run(command);
        return Optional.of(target);
    }
}
