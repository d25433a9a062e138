package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.server.endpoint.config.EntryPermissions;
import dev.praetor.server.journal.Selection;

/**
 * Decides which history records a token sees. A record is visible if the token may read its object now.
 *
 * @param keyAccess the access that a key's records require
 */
public record RecordAccess(Authorizer authorizer, Access keyAccess) {

    /**
     * Returns the access of a request for some names. Anything but an exact name lists keys.
     *
     * @param keyList whether listing keys requires {@code list} access ({@code acl.enable_key_list_policy})
     */
    static RecordAccess of(Authorizer authorizer, NameFilter names, boolean keyList) {
        return new RecordAccess(authorizer, keyList && names.prefix() ? Access.LIST : Access.READ);
    }

    public boolean isVisible(HistoryRecord record) {
        Bytes name = record.name();
        return switch (record.kind()) {
            case KEY -> isKeyVisible(name);
            case NODE -> mayRead(Resource.NODE, record.node());
            case SERVICE, CHECK ->
                mayRead(Resource.NODE, record.node()) && (name.isEmpty() || mayRead(Resource.SERVICE, name.utf8()));
            case CONFIG -> {
                String[] parts = name.utf8().split("/", 2);
                EntryKind kind = EntryKind.of(parts[0]);
                yield kind != null && EntryPermissions.mayRead(authorizer, kind, parts[1]);
            }
            case TOKEN, POLICY, ROLE, AUTH_METHOD, BINDING_RULE -> mayRead(Resource.ACL, "");
            case RESTORE -> mayRead(Resource.OPERATOR, "");
            case LEADER -> mayRead(Resource.NODE, name.utf8());
        };
    }

    boolean isKeyVisible(Bytes key) {
        return authorizer.allows(Resource.KEY, keyAccess, key.array());
    }

    /**
     * Whether the permissions cover every record that a selection could match. This ignores which records exist, because
     * a caller could otherwise probe when objects that it cannot read were changed.
     */
    boolean covers(Selection selection) {
        return selection.kinds().stream().allMatch(kind -> covers(kind, selection.names()));
    }

    private boolean covers(HistoryKind kind, NameFilter names) {
        return switch (kind) {
            case KEY -> covers(Resource.KEY, keyAccess, names);
            case NODE, LEADER -> covers(Resource.NODE, Access.READ, names);
            case SERVICE, CHECK ->
                authorizer.allowsAll(Resource.NODE, Access.READ) && covers(Resource.SERVICE, Access.READ, names);
            case CONFIG -> {
                String[] parts = names.name().utf8().split("/", 2);
                EntryKind entry = EntryKind.of(parts[0]);
                yield !names.prefix() && entry != null && parts.length == 2
                        ? EntryPermissions.mayRead(authorizer, entry, parts[1])
                        : mayRead(Resource.MESH, "")
                                && authorizer.allowsAll(Resource.SERVICE, Access.READ)
                                && authorizer.allowsAll(Resource.INTENTION, Access.READ);
            }
            case TOKEN, POLICY, ROLE, AUTH_METHOD, BINDING_RULE -> mayRead(Resource.ACL, "");
            case RESTORE -> mayRead(Resource.OPERATOR, "");
        };
    }

    private boolean covers(Resource resource, Access access, NameFilter names) {
        return names.prefix()
                ? authorizer.allowsBelow(resource, access, names.name().array())
                : authorizer.allows(resource, access, names.name().array());
    }

    /** Removes the author's description, address and node, unless the token has {@code acl:read}. */
    public HistoryRecord redact(HistoryRecord record) {
        return mayRead(Resource.ACL, "")
                ? record
                : record.withAuthor(record.author().redacted());
    }

    private boolean mayRead(Resource resource, String name) {
        return authorizer.allows(resource, Access.READ, name);
    }
}
