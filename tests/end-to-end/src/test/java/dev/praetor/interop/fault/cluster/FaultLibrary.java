package dev.praetor.interop.fault.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The compiled {@code faults.c} library, which simulates slow or full disks, fake syncs and clock skew. Needs no
 * privileges.
 */
public record FaultLibrary(Path file) {

    /** Compiles the library. Prints a notice and returns empty if there is no C compiler. */
    public static Optional<FaultLibrary> compile(Path directory) throws IOException {
        Optional<Path> library = CCompiler.compile(directory, "faults.c", "libfaults.so", "-shared", "-fPIC", "-ldl");
        if (library.isEmpty()) {
            System.err.println("SKIPPED, faults of disks and clocks: " + CCompiler.NO_COMPILER);
        }
        return library.map(FaultLibrary::new);
    }
}
