package dev.praetor.interop.client;

import dev.praetor.interop.agent.RealConsul;
import org.junit.jupiter.api.Tag;

/** Runs {@link LockSituationsContract} against a real Consul. */
@Tag("slow")
@Tag("consul")
final class LockSituationsWithConsulTest extends LockSituationsContract {
    @Override
    String executable() {
        return RealConsul.require().executable();
    }
}
