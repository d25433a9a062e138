package dev.praetor.model.connect;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A root certificate that the mesh trusts (semantics.md 12.1).
 *
 * @param id the certificate's SHA-1 fingerprint, in hex with colons
 * @param signingKeyId the ID of the key that signs leaf certificates in this datacenter
 * @param externalTrustDomain the cluster ID at the time the root was created
 * @param intermediateCerts cross-signed and signing certificates; the last one signs leaves unless the root does
 * @param signingCert unused, and never sent to clients
 * @param signingKey unused, and never sent to clients
 * @param rotatedOutAt when the root stopped being active; Go's zero time while it is active
 */
@GoStruct("CARoot")
public record CARoot(
        @Key("ID") String id,
        String name,
        @Unsigned long serialNumber,
        @Key("SigningKeyID") String signingKeyId,
        String externalTrustDomain,
        Instant notBefore,
        Instant notAfter,
        String rootCert,
        @Nullable List<String> intermediateCerts,
        @OmitEmpty String signingCert,
        @OmitEmpty String signingKey,
        boolean active,
        @JsonSkip Instant rotatedOutAt,
        String privateKeyType,
        long privateKeyBits,
        @Inline RaftIndex raftIndex) {

    /** Returns the intermediate certificates, or an empty list. */
    public List<String> intermediates() {
        return intermediateCerts == null ? List.of() : intermediateCerts;
    }

    public CARoot at(RaftIndex indexes) {
        return CARootBuilder.from(this).raftIndex(indexes).build();
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "CARoot[id=" + id + ", active=" + active + "]";
    }
}
