package dev.praetor.server.endpoint.config;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListServiceInstances;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.GetConfigEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks permissions on the service name that a request actually reaches. Config entries are looked up in any letter
 * case, but ACL rules match exactly, so a check of the requested name alone would let {@code DB} pass a rule that
 * denies {@code db}.
 */
public final class StoredNames {

    /** The entries of a service that a route to it follows. */
    private static final List<EntryKind> LINKED =
            List.of(EntryKind.SERVICE_DEFAULTS, EntryKind.SERVICE_SPLITTER, EntryKind.SERVICE_RESOLVER);

    private StoredNames() {}

    /**
     * Whether a token may write the entry of a service. It needs permission on the name of the stored entry. A new
     * entry would apply to the registered services of that name, so it needs permission on those.
     *
     * @param stored the entry that the write replaces; {@code null} if there is none
     */
    public static boolean mayWrite(
            Permissions permissions,
            Resource resource,
            String name,
            @Nullable ConfigEntry stored,
            StateSnapshot state) {
        if (permissions.authorizer().allowsAll(resource, Access.WRITE)) {
            return true;
        }
        if (stored != null) {
            return permissions.allows(resource, Access.WRITE, stored.name());
        }
        return allowsRegistered(permissions, resource, Access.WRITE, name, state);
    }

    /**
     * Whether a token may route to a service: it needs read permission on the entries and the registered services that
     * the name reaches.
     */
    static boolean mayLinkTo(Permissions permissions, String service, StateSnapshot state) {
        if (permissions.authorizer().allowsAll(Resource.SERVICE, Access.READ)) {
            return true;
        }
        return mayReadLinked(permissions.authorizer(), service, state)
                && allowsRegistered(permissions, Resource.SERVICE, Access.READ, service, state);
    }

    /**
     * Requires read permission on the entries that a service name reaches. The error gives the requested name, which
     * the caller already knows.
     */
    static void requireRead(Permissions permissions, String service, StateSnapshot state) {
        if (!mayRead(permissions.authorizer(), service, state)) {
            throw permissions.denied(Resource.SERVICE, Access.READ, service);
        }
    }

    /** Whether a token may read a service and the entries that its name reaches. */
    public static boolean mayRead(Authorizer caller, String service, StateSnapshot state) {
        ConfigEntry router = ConfigTables.lookup(state).router(service);
        return caller.allows(Resource.SERVICE, Access.READ, service)
                && (router == null || caller.allows(Resource.SERVICE, Access.READ, router.name()))
                && mayReadLinked(caller, service, state);
    }

    private static boolean mayReadLinked(Authorizer caller, String service, StateSnapshot state) {
        for (EntryKind kind : LINKED) {
            ConfigEntry stored =
                    new GetConfigEntry(kind.text(), service).run(state).value();
            if (stored != null && !caller.allows(Resource.SERVICE, Access.READ, stored.name())) {
                return false;
            }
        }
        return true;
    }

    private static boolean allowsRegistered(
            Permissions permissions, Resource resource, Access access, String name, StateSnapshot state) {
        return new ListServiceInstances(name, false)
                .run(state).value().stream()
                        .allMatch(instance -> permissions.allows(resource, access, instance.serviceName()));
    }
}
