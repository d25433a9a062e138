package dev.praetor.server.endpoint.config;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.central.ProxyCode;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.ServiceLinks;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.ProxyCodePermission;
import dev.praetor.server.endpoint.EntryReadRules;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.AclFilter;
import dev.praetor.state.StateSnapshot;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The permissions required to read and write each kind of config entry (http-api.md section 2.8.1). */
public final class EntryPermissions {

    /** Filters out the entries that the caller cannot read. */
    public static final AclFilter<List<ConfigEntry>> VISIBLE = new AclFilter<>(
            List.of(Resource.SERVICE, Resource.INTENTION, Resource.MESH),
            (permissions, entries) -> Filters.keep(
                    entries, entry -> EntryReadRules.mayRead(permissions, EntryKind.of(entry), entry.name())));

    private EntryPermissions() {}

    /**
     * @throws RpcException if the token cannot read the entry
     */
    static void requireRead(Permissions permissions, EntryKind kind, String name) {
        Resource resource = EntryReadRules.readResource(kind);
        if (resource != null && !EntryReadRules.mayRead(permissions.authorizer(), kind, name)) {
            throw permissions.denied(resource, Access.READ, resource == Resource.MESH ? "" : name);
        }
    }

    /**
     * Checks the stored name of an entry that was found under the requested name. The error gives the requested name,
     * which the caller already knows.
     *
     * @throws RpcException if the token may not read the entry
     */
    static void requireReadStored(Permissions permissions, ConfigEntry stored, String requested) {
        EntryKind kind = EntryKind.of(stored);
        Resource resource = EntryReadRules.readResource(kind);
        if (resource != null && !EntryReadRules.mayRead(permissions.authorizer(), kind, stored.name())) {
            throw permissions.denied(resource, Access.READ, requested);
        }
    }

    /**
     * @throws RpcException if the token cannot write the entry with these contents
     */
    static void requireWrite(Permissions permissions, ConfigEntry entry) {
        requireDelete(permissions, entry);
        ProxyCodePermission.require(permissions, () -> ProxyCode.in(entry));
    }

    /**
     * @throws RpcException if the token cannot delete the entry
     */
    static void requireDelete(Permissions permissions, ConfigEntry entry) {
        EntryKind kind = EntryKind.of(entry);
        if (kind == EntryKind.BOUND_API_GATEWAY) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied: only writeable by controller");
        }
        Resource resource = writeResource(kind);
        permissions.require(resource, Access.WRITE, resource == Resource.MESH ? "" : entry.name());
        linkedServices(entry).forEach(service -> permissions.require(Resource.SERVICE, Access.READ, service));
    }

    private static Collection<String> linkedServices(ConfigEntry entry) {
        return switch (EntryKind.of(entry)) {
            case SERVICE_ROUTER, SERVICE_SPLITTER, SERVICE_RESOLVER -> ServiceLinks.of(entry);
            default -> List.of();
        };
    }

    /**
     * Checks the name that a write reaches; see {@link StoredNames}.
     *
     * @param stored the entry that the write replaces or deletes; {@code null} if there is none
     * @throws RpcException if the token lacks permission on that name
     */
    static void requireWriteStored(
            Permissions permissions, ConfigEntry entry, @Nullable ConfigEntry stored, StateSnapshot state) {
        Resource resource = writeResource(EntryKind.of(entry));
        if (!StoredNames.mayWrite(permissions, resource, entry.name(), stored, state)) {
            throw permissions.denied(resource, Access.WRITE, entry.name());
        }
        for (String service : linkedServices(entry)) {
            if (!StoredNames.mayLinkTo(permissions, service, state)) {
                throw permissions.denied(Resource.SERVICE, Access.READ, service);
            }
        }
    }

    /** Whether the token may write entries of this kind under every name, so that the stored name does not matter. */
    static boolean mayWriteAll(Permissions permissions, ConfigEntry entry) {
        return permissions.authorizer().allowsAll(writeResource(EntryKind.of(entry)), Access.WRITE);
    }

    static Resource writeResource(EntryKind kind) {
        return switch (kind) {
            case SERVICE_DEFAULTS, SERVICE_ROUTER, SERVICE_SPLITTER, SERVICE_RESOLVER -> Resource.SERVICE;
            case SERVICE_INTENTIONS -> Resource.INTENTION;
            default -> Resource.MESH;
        };
    }
}
