package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenSummary;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.endpoint.config.EntryRevisions;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.Range;
import dev.praetor.server.journal.Selection;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.history.Subjects;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hides the values that ended before a token got its permissions, so that a new reader cannot recover a deleted secret.
 *
 * <p>The <em>horizon</em> is the index at which the token, or one of its roles or policies, last changed, or at which a
 * snapshot was restored. A version that was replaced or deleted below it is shown only with {@code acl:read}, or with
 * write access to the object, which a rollback needs. The record itself stays visible. Catalog objects keep their names,
 * addresses and statuses, from which the health timeline is drawn.
 *
 * <p>Evaluating the permissions that the token had at the time would be more precise, but their records may have expired.
 */
final class PastValues {

    private final JournalView view;
    private final Authorizer authorizer;
    private final @Unsigned long horizon;

    PastValues(JournalView view, Permissions permissions) {
        this.view = view;
        this.authorizer = permissions.authorizer();
        this.horizon = authorizer.allows(Resource.ACL, Access.READ, "")
                ? 0
                : Math.max(view.state().floor(), lastChange(permissions.token()));
    }

    /**
     * Checks the first change of an object after the point of a past read.
     *
     * @throws HistoryException 410 if the read would show a hidden version
     */
    void requireVisible(HistoryRecord change) {
        if (change.index() < horizon
                && change.op().existedBefore()
                && isProtected(change)
                && new RecordAccess(authorizer, Access.READ, Access.READ).isVisible(change)) {
            throw HistoryException.gone(
                    horizon,
                    "a value ended before the token's permissions last changed. Reading it requires write access to"
                            + " it, or acl:read");
        }
    }

    /**
     * Returns a record without its hidden versions.
     *
     * @param start the index at which {@code before} was current; for a diff, its start
     */
    HistoryRecord redact(HistoryRecord record, @Unsigned long start) {
        if (start + 1 >= horizon || !isProtected(record)) {
            return record;
        }
        boolean beforeEnded = record.index() < horizon || changesBelowHorizon(record, start);
        // A restore replaces objects without records of their own.
        boolean afterEnded = record.after() != null
                && (record.index() < view.state().floor() || changesBelowHorizon(record, record.index()));
        return record.withVersions(
                beforeEnded ? HistoryObjects.outline(record.kind(), record.before()) : record.before(),
                afterEnded ? HistoryObjects.outline(record.kind(), record.after()) : record.after());
    }

    private boolean changesBelowHorizon(HistoryRecord record, @Unsigned long after) {
        Bytes subject = Subjects.of(record);
        Selection selection = new Selection(
                Set.of(record.kind()),
                new NameFilter(record.name(), false),
                record.node().isEmpty() ? Set.of() : Set.of(Names.lower(record.node())));
        return after + 1 < horizon
                && !view.page(
                                selection,
                                Range.of(after, horizon - 1, false),
                                later -> Subjects.of(later).equals(subject),
                                1)
                        .records()
                        .isEmpty();
    }

    private boolean isProtected(HistoryRecord record) {
        return record.kind().mayHoldSecrets() && !mayWrite(record);
    }

    private boolean mayWrite(HistoryRecord record) {
        Bytes name = record.name();
        if (record.kind() == HistoryKind.KEY) {
            return authorizer.allows(Resource.KEY, Access.WRITE, name.array());
        }
        if (record.kind() == HistoryKind.CONFIG) {
            String[] parts = name.utf8().split("/", 2);
            EntryKind kind = EntryKind.of(parts[0]);
            return kind != null && EntryRevisions.mayWrite(authorizer, kind, parts[1]);
        }
        return record.kind() == HistoryKind.NODE || name.isEmpty()
                ? authorizer.allows(Resource.NODE, Access.WRITE, record.node())
                : authorizer.allows(Resource.SERVICE, Access.WRITE, name.utf8());
    }

    private @Unsigned long lastChange(@Nullable TokenSummary summary) {
        if (summary == null) {
            return view.index();
        }
        ACLToken token = view.state().table(AclTables.TOKENS).rows().get(AclTables.key(summary.accessorId()));
        if (token == null) {
            return lastChangeInPrimary(summary);
        }
        AclLookup lookup = AclLookup.in(view.state());
        @Unsigned long last = token.raftIndex().modifyIndex();
        List<ACLLink> policies = new ArrayList<>(Lists.orEmpty(token.policies()));
        for (ACLLink link : Lists.orEmpty(token.roles())) {
            ACLRole role = lookup.role(link.id());
            last = Math.max(
                    last,
                    role == null
                            ? deletion(HistoryKind.ROLE, link)
                            : role.raftIndex().modifyIndex());
            policies.addAll(role == null ? List.of() : Lists.orEmpty(role.policies()));
        }
        for (ACLLink link : policies) {
            ACLPolicy policy = lookup.policy(link.id());
            last = Math.max(
                    last,
                    policy == null
                            ? deletion(HistoryKind.POLICY, link)
                            : policy.raftIndex().modifyIndex());
        }
        return last;
    }

    /** The deletion of a policy with a deny rule grants access. */
    private @Unsigned long deletion(HistoryKind kind, ACLLink link) {
        Selection selection = Selection.of(NameFilter.ALL, kind);
        List<HistoryRecord> last = view.page(
                        selection,
                        Range.of(0, view.index(), true),
                        record -> record.id().equalsIgnoreCase(link.id()),
                        1)
                .records();
        return last.isEmpty()
                ? view.oldest(selection.sections())
                : last.getFirst().index();
    }

    /** Without token replication, neither the token's links nor the time of an edit are known here. */
    private @Unsigned long lastChangeInPrimary(TokenSummary token) {
        if (token.edited() || token.createTime() == null) {
            return view.index();
        }
        try {
            return Math.max(
                    view.resolve("at", token.createTime().toString(), List.of()) + 1,
                    Math.max(
                            view.state().table(AclTables.POLICIES).lastChange(),
                            view.state().table(AclTables.ROLES).lastChange()));
        } catch (HistoryException wrongClock) {
            return view.index();
        }
    }
}
