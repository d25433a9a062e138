package dev.praetor.model.connect;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Instant;

/**
 * A leaf certificate. Only the names of its kind of SPIFFE ID are set.
 *
 * @param serialNumber in hex with colons
 * @param certPem the leaf, followed by the intermediates of the active root
 * @param privateKeyPem set only by the agent that generated the key
 * @param kind {@code mesh-gateway} or empty
 */
@GoStruct("IssuedCert")
public record IssuedCert(
        String serialNumber,
        @Key("CertPEM") @OmitEmpty String certPem,
        @Key("PrivateKeyPEM") @OmitEmpty String privateKeyPem,
        @OmitEmpty String service,
        @Key("ServiceURI") @OmitEmpty String serviceUri,
        @OmitEmpty String agent,
        @Key("AgentURI") @OmitEmpty String agentUri,
        @Key("ServerURI") @OmitEmpty String serverUri,
        @OmitEmpty String kind,
        @Key("KindURI") @OmitEmpty String kindUri,
        Instant validAfter,
        Instant validBefore,
        @Inline RaftIndex raftIndex) {

    /** Omits the key. */
    @Override
    public String toString() {
        return "IssuedCert[serialNumber=" + serialNumber + ", validBefore=" + validBefore + "]";
    }
}
