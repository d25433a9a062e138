package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log command for the peering data that Consul has no command for.
 *
 * @param op one of the constants
 */
@GoStruct("PeeringSync")
public record PeeringSync(
        String op,
        String peeringId,
        @Nullable ImportedService service,
        @Nullable List<String> names,
        @Nullable PeeringCertificate certificate,
        @Nullable ImportedChanges changes) {

    /** Replaces all instances of an imported service. */
    public static final String SERVICE = "service";

    /** Changes some instances of an imported service that is not a proxy. At least one instance remains. */
    public static final String INSTANCES = "instances";

    /** Removes the imported services that are not among the names. */
    public static final String LIST = "list";

    /** Stores the servers' certificate. */
    public static final String CERTIFICATE = "certificate";

    /** Only loads the records of a restored snapshot, as every peering command does. */
    public static final String ADOPT = "adopt";

    public static PeeringSync ofService(String peeringId, ImportedService service) {
        return new PeeringSync(SERVICE, peeringId, service, null, null, null);
    }

    public static PeeringSync ofChanges(String peeringId, ImportedChanges changes) {
        return new PeeringSync(INSTANCES, peeringId, null, null, null, changes);
    }

    public static PeeringSync ofList(String peeringId, List<String> names) {
        return new PeeringSync(LIST, peeringId, null, names, null, null);
    }
}
