package dev.praetor.interop.client;

import dev.praetor.interop.agent.Executable;

/** Runs {@link ClientSecurityContract} against the packaged binary. */
final class ClientSecurityTest extends ClientSecurityContract {
    @Override
    String executable() {
        return Executable.path();
    }
}
