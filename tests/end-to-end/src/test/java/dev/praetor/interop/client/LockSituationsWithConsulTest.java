package dev.praetor.interop.client;

import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.client.LockContender.Kind;
import org.junit.jupiter.api.Tag;

/** Runs {@link LockSituationsContract} against a real Consul. */
@Tag("slow")
@Tag("consul")
final class LockSituationsWithConsulTest extends LockSituationsContract {
    @Override
    String executable() {
        return RealConsul.require().executable();
    }

    /** Consul shows the deletion to a query that began before the denial, so the command stops at once. */
    @Override
    Kind kindThatWaitsOutDenials() {
        return Kind.JAVA_LOCK;
    }
}
