package dev.praetor.server.endpoint.config;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.server.auth.Rights;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListServiceInstances;
import org.jspecify.annotations.Nullable;

/**
 * Checks permissions on the service name that a request actually reaches. Config entries are looked up in any letter case, but ACL rules match exactly, so a
 * check of the requested name alone would let {@code DB} pass a rule that denies {@code db}.
 */
public final class StoredNames {

    private StoredNames() {}

    /**
     * Whether a token may write the entry of a service. It needs permission on the name of the stored entry. A new entry would apply to the registered services of
     * that name, so it needs permission on those.
     *
     * @param stored the entry that the write replaces; {@code null} if there is none
     */
    public static boolean mayWrite(
            Rights rights, Resource resource, String name, @Nullable ConfigEntry stored, StateSnapshot state) {
        if (rights.authorizer().allowsAll(resource, Access.WRITE)) {
            return true;
        }
        if (stored != null) {
            return rights.allows(resource, Access.WRITE, stored.name());
        }
        return new ListServiceInstances(name, false)
                .run(state).value().stream()
                        .allMatch(instance -> rights.allows(resource, Access.WRITE, instance.serviceName()));
    }
}
