package dev.praetor.interop.client;

import dev.praetor.interop.agent.Executable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link ClientSecurityContract} against the packaged binary. */
@Tag("slow")
final class ClientSecurityTest extends ClientSecurityContract {
    @Override
    String executable() {
        return Executable.path();
    }

    /** Not part of the contract, because Consul may reset the connection before the client has read the TLS alert. */
    @Test
    void missingClientCertificateFailsAtOnceWithItsCause() {
        assertFailsAtOnce("CONSUL_CLIENT_CERT", "CONSUL_CLIENT_CERT", "", "CONSUL_CLIENT_KEY", "");
    }
}
