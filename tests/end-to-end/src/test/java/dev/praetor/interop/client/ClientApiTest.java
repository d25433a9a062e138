package dev.praetor.interop.client;

import dev.praetor.interop.agent.Executable;
import org.junit.jupiter.api.Tag;

/** Runs {@link ClientApiContract} against the packaged binary. */
@Tag("slow")
final class ClientApiTest extends ClientApiContract {
    @Override
    String executable() {
        return Executable.path();
    }
}
