package dev.praetor.interop.client;

import dev.praetor.interop.agent.RealConsul;
import org.junit.jupiter.api.Tag;

/** Runs {@link ClientApiContract} against a real Consul. */
@Tag("slow")
final class ClientApiWithConsulTest extends ClientApiContract {
    @Override
    String executable() {
        return RealConsul.require().executable();
    }
}
