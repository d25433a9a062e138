package dev.praetor.interop.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the included check and reload scripts against the real programs, without an agent. */
@Tag("slow")
final class MirrorScriptsTest {

    @ParameterizedTest
    @ValueSource(strings = {"nginx", "haproxy", "pgbouncer"})
    void succeedsOnlyIfTheProgramLoadsTheFiles(String program, @TempDir Path directory) throws IOException {
        try (MirrorMachine machine = new MirrorMachine(directory, Map.of())) {
            machine.run("unshare -n sh '" + MirrorMachine.SCRIPTS + "/scripts.sh' " + program);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nginx", "haproxy", "pgbouncer"})
    void namesUnreadFilesAndTheLocationsOfErrors(String program, @TempDir Path directory) throws IOException {
        try (MirrorMachine machine = new MirrorMachine(directory, Map.of())) {
            machine.write("/run/copy.sh", MirroredProgram.block("copy").replace("nginx", program));
            machine.run("unshare -n sh '" + MirrorMachine.SCRIPTS + "/notes.sh' " + program);
        }
    }
}
