package dev.praetor.server.endpoint.config;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import org.jspecify.annotations.Nullable;

/** Builds the write that replaces a config entry with an earlier version, under the permissions of any other write. */
public final class EntryRevisions {

    private EntryRevisions() {}

    /**
     * Checks the permission that every write to this kind and name needs.
     *
     * @throws RpcException if the token lacks it
     */
    public static void requireWrite(Permissions permissions, EntryKind kind, String name) {
        Resource resource = EntryPermissions.writeResource(kind);
        permissions.require(resource, Access.WRITE, resource == Resource.MESH ? "" : name);
    }

    /** Returns whether {@link #requireWrite} would succeed. */
    public static boolean mayWrite(Authorizer authorizer, EntryKind kind, String name) {
        Resource resource = EntryPermissions.writeResource(kind);
        return authorizer.allows(resource, Access.WRITE, resource == Resource.MESH ? "" : name);
    }

    /**
     * Returns a check-and-set against the stored entry, or null if nothing has to change.
     *
     * @param earlier null to delete the entry
     * @throws RpcException if the token may not make the change
     */
    public static @Nullable ConfigEntryRequest revert(
            @Nullable ConfigEntry stored, @Nullable ConfigEntry earlier, Permissions permissions, StateSnapshot state) {
        ConfigEntry entry = earlier == null ? stored : earlier;
        if (entry == null || (stored != null && earlier != null && CheckedWrites.isSame(earlier, stored))) {
            return null;
        }
        if (earlier == null) {
            EntryPermissions.requireDelete(permissions, entry);
        } else {
            EntryPermissions.requireWrite(permissions, entry);
        }
        EntryPermissions.requireWriteStored(permissions, entry, stored, state);
        RaftIndex expected =
                new RaftIndex(0, stored == null ? 0 : stored.raftIndex().modifyIndex());
        return new ConfigEntryRequest(
                "",
                earlier == null ? ConfigEntryRequest.DELETE_CAS : ConfigEntryRequest.UPSERT_CAS,
                entry.withHashAndIndex(entry.hash(), expected),
                Responses.NO_TOKEN);
    }
}
