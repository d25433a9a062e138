package dev.praetor.server.endpoint.intention;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.AclFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The permissions required to read and write intentions. */
public final class IntentionPermissions {

    /** A permission error that does not name the missing permission. */
    static final String DENIED = "Permission denied";

    /** Filters out the intentions that the caller cannot read. */
    public static final AclFilter<List<Intention>> VISIBLE = new AclFilter<>(
            List.of(Resource.INTENTION),
            (permissions, intentions) -> Filters.keep(intentions, intention -> mayRead(permissions, intention)));

    private IntentionPermissions() {}

    /**
     * Read access to the intentions of either the source or the destination is enough. A peered source does not count.
     */
    static boolean mayRead(Authorizer permissions, Intention intention) {
        return intention.sourcePeer().isEmpty() && mayRead(permissions, intention.sourceName())
                || mayRead(permissions, intention.destinationName());
    }

    private static boolean mayRead(Authorizer permissions, String service) {
        return !service.isEmpty() && permissions.allows(Resource.INTENTION, Access.READ, service);
    }

    /**
     * Checks read permission on the stored name of a destination, which may differ from the requested name in letter
     * case.
     *
     * @param found the destination's intentions in order of precedence, which puts its own before those for all
     *     services
     * @throws RpcException if the token lacks it
     */
    static void requireStoredDestination(
            Permissions permissions, Resource resource, String requested, @Nullable List<Intention> found) {
        if (found == null || found.isEmpty()) {
            return;
        }
        String stored = found.getFirst().destinationName();
        if (!stored.equals(Intentions.ALL) && !permissions.allows(resource, Access.READ, stored)) {
            throw permissions.denied(resource, Access.READ, requested);
        }
    }

    /**
     * @throws RpcException if the token cannot write the destination's intentions, or the destination is empty
     */
    static void requireWrite(Permissions permissions, String destination) {
        if (destination.isEmpty() || !permissions.allows(Resource.INTENTION, Access.WRITE, destination)) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, DENIED);
        }
    }
}
