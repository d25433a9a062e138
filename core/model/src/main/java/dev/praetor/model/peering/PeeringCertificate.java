package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;
import java.time.Instant;

/**
 * The certificate that all servers present to peers.
 *
 * @param rootId the mesh root that was active when it was requested
 */
@GoStruct("PeeringCertificate")
public record PeeringCertificate(String serverName, String certPem, String keyPem, String rootId, Instant renewAt) {

    /** Returns the name that peers use for SNI and verify. */
    public static String serverName(String datacenter, String trustDomain) {
        return "server." + datacenter + ".peering." + trustDomain;
    }

    /** Returns whether a name has the form of a {@link #serverName}. */
    public static boolean isServerName(String name) {
        return name.startsWith("server.") && name.contains(".peering.");
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "PeeringCertificate[" + serverName + "]";
    }
}
