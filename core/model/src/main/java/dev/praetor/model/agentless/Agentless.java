package dev.praetor.model.agentless;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The catalog node of the instances that the cluster owns. */
public final class Agentless {

    public static final String NODE = "agentless";

    /** The node is not a machine. No instance can have this address, so DNS never refers to the node. */
    public static final String ADDRESS = "0.0.0.0";

    /** The LAN tag of servers that have {@code agentless.agent_api} on. */
    public static final String TAG = "praetor_agent_api";

    /** Starts the system metadata key of a check's definition. */
    public static final String DEFINITION_PREFIX = "praetor/check/";

    public static final String RESERVED_NAME =
            "Node name \"" + NODE + "\" is reserved for services without an agent; choose another name";

    private static final int MAX_CHECKS_BYTES = 1 << 20;
    private static final int BYTES_PER_CHECK = 1024;
    private static final int MAX_DEFINITION_BYTES = 64 << 10;

    private Agentless() {}

    /** Returns the error if a registration has too many checks, each of which copies the service's ID and name. */
    public static @Nullable String sizeViolation(NodeService service, int checks) {
        long bytes = (long) checks
                * (BYTES_PER_CHECK + service.id().length() + service.service().length());
        return bytes <= MAX_CHECKS_BYTES
                ? null
                : "Checks is too large: " + checks + " checks need " + bytes
                        + " bytes, and the limit per registration is " + MAX_CHECKS_BYTES
                        + "; use fewer checks or a shorter ID and name";
    }

    /**
     * Returns the error if a new check definition is too large. Stored definitions are exempt.
     */
    public static @Nullable String sizeViolation(OwnedCheck check) {
        int bytes = check.definition().getBytes(StandardCharsets.UTF_8).length;
        return bytes <= MAX_DEFINITION_BYTES
                ? null
                : "Check " + GoQuote.quote(Excerpt.of(check.check().checkId())) + " is too large: its definition has "
                        + bytes + " bytes, and the limit is " + MAX_DEFINITION_BYTES + "; use a shorter Header or Body";
    }

    /** Returns the error for a proxy or gateway. */
    public static String kindError(String kind) {
        return "A service of Kind " + GoQuote.quote(kind) + " needs a local agent";
    }

    /** Whether a check ID is reserved for node checks, which would affect every service on the shared node. */
    public static boolean isReservedCheck(String id) {
        return id.equalsIgnoreCase(HealthCheck.SERF_HEALTH) || id.equalsIgnoreCase(HealthCheck.NODE_MAINTENANCE);
    }

    public static boolean isNode(String name) {
        return NODE.equalsIgnoreCase(name);
    }
}
