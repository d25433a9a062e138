package dev.praetor.interop.client;

import dev.praetor.interop.agent.RealConsul;
import org.junit.jupiter.api.Tag;

/** Runs {@link ClientSecurityContract} against a real Consul. */
@Tag("slow")
@Tag("consul")
final class ClientSecurityWithConsulTest extends ClientSecurityContract {
    @Override
    String executable() {
        return RealConsul.require().executable();
    }
}
