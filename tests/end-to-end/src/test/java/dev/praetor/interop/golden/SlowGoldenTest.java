package dev.praetor.interop.golden;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Replays the {@linkplain Transcript#isSlow slow} scenarios, which {@link GoldenTest} leaves out. */
@Tag("slow")
final class SlowGoldenTest {

    @TestFactory
    Stream<DynamicTest> matchesRecordedResponses(@TempDir Path scratch) throws IOException {
        return new Scenarios(scratch, Map.of(), _ -> false)
                .tests(transcript -> !Scenarios.areSelected() && transcript.isSlow());
    }
}
