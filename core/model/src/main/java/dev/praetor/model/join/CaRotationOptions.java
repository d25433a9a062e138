package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;

/**
 * The body of {@code POST /v1/praetor/cluster-ca/rotate}.
 *
 * @param certificate the operator's CA and any of its issuers, as PEM; empty to generate a CA
 * @param crossSign whether clients that trust only the old CA keep accepting the agents' certificates
 */
@GoStruct("CaRotationOptions")
public record CaRotationOptions(String certificate, String privateKey, boolean crossSign) {
    public static final CaRotationOptions DEFAULT = new CaRotationOptions("", "", true);

    /** Omits the key. */
    @Override
    public String toString() {
        return "CaRotationOptions[crossSign=" + crossSign + "]";
    }
}
