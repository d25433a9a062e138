package dev.praetor.interop.golden;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Profile;
import java.nio.file.Path;
import java.util.HashMap;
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
final class GoldenOverRpcTest {

    @TestFactory
    Stream<DynamicTest> matchesRecordedResponses(@TempDir Path scratch) {
        Profile.require("recorded");
        assumeTrue(System.getProperty("praetor.golden.executable") == null, "only Praetor has the msgpack test router");
        Map<String, String> environment = new HashMap<>(AgentEnvironment.PRODUCTION);
        environment.put("PRAETOR_TEST_ROUTER", "msgpack");
        return new Scenarios(scratch, environment)
                .tests(transcript -> !transcript.testsCli() && !transcript.hasSeveralAgents());
    }
}
