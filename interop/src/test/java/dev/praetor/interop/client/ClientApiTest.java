package dev.praetor.interop.client;

import dev.praetor.interop.agent.Executable;

/** Runs {@link ClientApiContract} against the packaged binary. */
final class ClientApiTest extends ClientApiContract {
    @Override
    String executable() {
        return Executable.path();
    }
}
