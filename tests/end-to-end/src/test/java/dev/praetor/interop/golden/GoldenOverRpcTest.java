package dev.praetor.interop.golden;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Profile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays the scenarios with every internal request and response encoded as a Consul RPC message. Runs only in the
 * {@code recorded} profile. Skips CLI scenarios, which repeat the requests of the others, and scenarios with several
 * agents, which already use RPC.
 */
@Tag("slow")
@Tag("soak")
final class GoldenOverRpcTest {

    @TestFactory
    Stream<DynamicTest> matchesRecordedResponses(@TempDir Path scratch) throws IOException {
        Profile.require("recorded");
        assumeTrue(System.getProperty("praetor.golden.executable") == null, "only Praetor has the msgpack test router");
        return new Scenarios(scratch, Map.of("PRAETOR_TEST_ROUTER", "msgpack"), GoldenOverRpcTest::inProduction)
                .tests(transcript -> !transcript.testsCli() && !transcript.hasSeveralAgents());
    }

    /** A process with the production JVM options costs ten times as much as a warm agent, so few scenarios use one. */
    private static boolean inProduction(String scenario) {
        return Math.floorMod(scenario.hashCode() + Seed.VALUE, AgentEnvironment.SOAK ? 8 : 16) == 0;
    }
}
