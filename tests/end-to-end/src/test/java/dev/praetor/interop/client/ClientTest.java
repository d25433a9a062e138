package dev.praetor.interop.client;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the Java client contract against the packaged binary. */
@Tag("slow")
final class ClientTest extends ClientContract {

    @Override
    TestAgent launch(Path directory, List<String> flags) {
        return TestAgent.launch(Executable.path(), directory, flags);
    }
}
