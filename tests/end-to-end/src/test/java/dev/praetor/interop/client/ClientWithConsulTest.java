package dev.praetor.interop.client;

import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the Java client contract against a real Consul. */
@Tag("slow")
@Tag("consul")
final class ClientWithConsulTest extends ClientContract {

    @Override
    TestAgent launch(Path directory, List<String> flags) {
        return TestAgent.launch(RealConsul.require().executable(), directory, flags);
    }
}
