package dev.praetor.interop.client;

import dev.praetor.interop.agent.Executable;
import org.junit.jupiter.api.Tag;

/** Runs {@link LockSituationsContract} against the packaged binary. */
@Tag("slow")
final class LockSituationsTest extends LockSituationsContract {
    @Override
    String executable() {
        return Executable.path();
    }
}
