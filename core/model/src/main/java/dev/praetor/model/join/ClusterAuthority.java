package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;

/**
 * The CA that signs agent certificates. It is unrelated to the mesh CA.
 *
 * @param certificate the CA's certificate followed by any of its issuers, as PEM
 * @param privateKey the CA's key, as PEM
 * @param domain the DNS domain in certificate names, without a trailing dot
 * @param certTtl the lifetime of new certificates
 * @param crossSigned certificates that link this CA to its predecessors, newest first, as PEM; may be empty
 */
@GoStruct("ClusterAuthority")
public record ClusterAuthority(
        String certificate,
        String privateKey,
        String datacenter,
        String domain,
        @Key("CertTTL") Duration certTtl,
        @Unsigned long modifyIndex,
        @OmitEmpty String crossSigned) {

    public static final Duration DEFAULT_CERT_TTL = Duration.ofDays(90);
    public static final Duration MIN_CERT_TTL = Duration.ofSeconds(30);

    /** Omits the key. */
    @Override
    public String toString() {
        return "ClusterAuthority[datacenter=" + datacenter + "]";
    }
}
