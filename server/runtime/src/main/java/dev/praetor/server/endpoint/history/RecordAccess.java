package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.TrialSummary;
import dev.praetor.model.history.TrialSummaryBuilder;
import dev.praetor.model.history.TrialSummaryCodec;
import dev.praetor.server.endpoint.EntryReadRules;
import dev.praetor.server.journal.Selection;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which history records a token sees. A record is visible if the token may read its object now, but
 * {@link PastValues} may hide its versions.
 *
 * @param keyAccess the access that a key's records require
 * @param listAccess the access to a key that reveals its name
 */
public record RecordAccess(Authorizer authorizer, Access keyAccess, Access listAccess) {

    /**
     * Returns the access of a request for some names. Anything but an exact name lists keys.
     *
     * @param keyList whether listing keys requires {@code list} access ({@code acl.enable_key_list_policy})
     */
    static RecordAccess of(Authorizer authorizer, NameFilter names, boolean keyList) {
        Access listAccess = keyList ? Access.LIST : Access.READ;
        return new RecordAccess(authorizer, names.prefix() ? listAccess : Access.READ, listAccess);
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
                yield kind != null && EntryReadRules.mayRead(authorizer, kind, parts[1]);
            }
            case TOKEN, POLICY, ROLE, AUTH_METHOD, BINDING_RULE -> mayRead(Resource.ACL, "");
            case RESTORE -> mayRead(Resource.OPERATOR, "");
            case LEADER -> mayRead(Resource.NODE, name.utf8());
            case TRIAL ->
                mayList(name) || TrialSummary.of(record).keys().stream().anyMatch(this::mayList);
        };
    }

    /** Returns a filter for selected records. A trial must match without its hidden parts, or a search would reveal them. */
    Predicate<HistoryRecord> visibleIn(Selection selection) {
        Predicate<HistoryRecord> matcher = selection.matcher();
        return record -> isVisible(record) && (record.kind() != HistoryKind.TRIAL || matcher.test(redact(record)));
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
            // A service's name selects trials on any prefix, and a key's name selects trials with any canaries.
            case TRIAL ->
                covers(Resource.KEY, listAccess, NameFilter.ALL)
                        && covers(Resource.SERVICE, Access.READ, NameFilter.ALL);
            case NODE, LEADER -> covers(Resource.NODE, Access.READ, names);
            case SERVICE, CHECK ->
                authorizer.allowsAll(Resource.NODE, Access.READ) && covers(Resource.SERVICE, Access.READ, names);
            case CONFIG -> {
                String[] parts = names.name().utf8().split("/", 2);
                EntryKind entry = EntryKind.of(parts[0]);
                yield !names.prefix() && entry != null && parts.length == 2
                        ? EntryReadRules.mayRead(authorizer, entry, parts[1])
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

    /**
     * Redacts the author, unless the token has {@code acl:read}, and removes a trial's keys and canaries that the token
     * cannot read.
     */
    public HistoryRecord redact(HistoryRecord record) {
        HistoryRecord visible = record.kind() == HistoryKind.TRIAL
                ? record.withVersions(redactTrial(record.before()), redactTrial(record.after()))
                : record;
        return mayRead(Resource.ACL, "")
                ? visible
                : visible.withAuthor(record.author().redacted());
    }

    private @Nullable Bytes redactTrial(@Nullable Bytes encoded) {
        if (encoded == null) {
            return null;
        }
        TrialSummary trial = HistoryObjects.decode(encoded, TrialSummaryCodec.INSTANCE);
        return TrialSummaryBuilder.from(trial)
                .keys(trial.keys().stream().filter(this::mayList).toList())
                .canaries(trial.canaries().stream()
                        .filter(canary -> mayRead(Resource.SERVICE, canary.serviceName()))
                        .toList())
                .build()
                .encode();
    }

    private boolean mayList(Bytes key) {
        return authorizer.allows(Resource.KEY, listAccess, key.array());
    }

    private boolean mayRead(Resource resource, String name) {
        return authorizer.allows(resource, Access.READ, name);
    }
}
