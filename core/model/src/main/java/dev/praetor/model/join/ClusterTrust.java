package dev.praetor.model.join;

import dev.praetor.base.pki.Certificate;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The CAs that agents trust during and after a {@link CaRotation}. It contains no secrets.
 *
 * @param certificate the newest CA, as PEM. Any further certificates are its issuers, which are not trusted
 * @param previous the old CA while it is still trusted; otherwise empty
 * @param retired the SHA-256 hashes of the CAs to ignore in {@code ca_file}
 */
@GoStruct("ClusterTrust")
public record ClusterTrust(
        @Key("ID") String id,
        String phase,
        String certificate,
        String previous,
        @Nullable List<String> retired) {
    /** Identifies this phase of this rotation. */
    public String step() {
        return id + "/" + phase;
    }

    /** Returns the trusted CAs, newest first. */
    public List<Certificate> cas() {
        Certificate newest = Certificate.parse(certificate);
        return previous.isEmpty() ? List.of(newest) : List.of(newest, Certificate.parse(previous));
    }

    public boolean isRetired(Certificate ca) {
        return retired != null && retired.contains(ca.sha256());
    }

    /** Returns whether a node must replace this certificate with one from the new CA. */
    public boolean requiresReissue(Certificate leaf) {
        return !phase.equals(CaRotation.TRUST) && !leaf.isIssuedBy(Certificate.parse(certificate));
    }
}
