package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest rotation of the cluster CA. A phase ends only when every enrolled node has confirmed it, so any two nodes
 * are at most one phase apart and trust each other. Certificates and keys are PEM.
 *
 * @param id the SHA-256 hash of the new CA's certificate
 * @param certificate the new CA's certificate, followed by any of its issuers
 * @param privateKey the new CA's key, until it starts signing
 * @param crossSigned links the new CA to its predecessors, newest first; may be empty
 * @param previous the certificate of the CA that is being replaced
 * @param retired the SHA-256 hashes of all earlier CAs, including {@code previous}
 */
@GoStruct("CaRotation")
public record CaRotation(
        @Key("ID") String id,
        String phase,
        String certificate,
        String privateKey,
        String crossSigned,
        String previous,
        @Nullable List<String> retired,
        @Unsigned long modifyIndex) {
    /** Nodes add the new CA to their trusted CAs. The old one still signs. */
    public static final String TRUST = "trust";

    /** The new CA signs, and nodes replace their certificates. */
    public static final String REISSUE = "reissue";

    /** Nodes stop trusting the old CA. */
    public static final String RETIRE = "retire";

    public static final String DONE = "done";

    public boolean isDone() {
        return phase.equals(DONE);
    }

    /** Returns the part that agents need. */
    public ClusterTrust trust() {
        boolean both = phase.equals(TRUST) || phase.equals(REISSUE);
        return new ClusterTrust(id, phase, certificate, both ? previous : "", retired);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "CaRotation[id=" + id + ", phase=" + phase + "]";
    }
}
