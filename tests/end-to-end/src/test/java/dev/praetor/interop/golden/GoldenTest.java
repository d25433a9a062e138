package dev.praetor.interop.golden;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays the fast scenarios and compares the responses with those recorded from Consul. {@link SlowGoldenTest} replays
 * the rest.
 *
 * <p>{@code -Dpraetor.golden.executable=PATH} replays against another binary. {@code -Dpraetor.golden.scenarios=a,b}
 * makes this class replay exactly the named scenarios, fast or slow.
 */
final class GoldenTest {

    @TestFactory
    Stream<DynamicTest> matchesRecordedResponses(@TempDir Path scratch) throws IOException {
        return new Scenarios(scratch, Map.of(), _ -> false)
                .tests(transcript -> Scenarios.areSelected() || !transcript.isSlow());
    }
}
