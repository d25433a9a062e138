package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.Selection;
import dev.praetor.state.kv.Deadlines;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.KeyReads.ChangedKey;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Plans the transaction of a sync. */
record KeySync(JournalView view, SyncRequest request, Permissions permissions, boolean keyList) {

    private static final String OUTCOME = "Nothing was written";

    static NameFilter selection(SyncRequest request) {
        return new NameFilter(SyncRequest.directory(request.prefix()), true);
    }

    WritePlan plan() {
        return plan(Access.WRITE);
    }

    /**
     * Plans a dry run. A token that can write nothing under the prefix reviews the change for another token, and only
     * needs to read the keys. Any other token is denied where its write would be.
     */
    WritePlan preview() {
        boolean writes = AclFilters.allowsSomeKey(permissions.authorizer(), Access.WRITE, selection(request));
        return plan(writes ? Access.WRITE : Access.READ);
    }

    private WritePlan plan(Access access) {
        NameFilter keys = selection(request);
        Set<Bytes> own = validate(keys, access);
        KeyBatch.requireSomeAccess(permissions, access, keys);
        if (request.checked()) {
            requireUnchanged(keys, own, request.cas());
        }
        KeyBatch batch = new KeyBatch(view.state(), "sync", OUTCOME);
        for (SyncEntry entry : request.changes().setOrEmpty()) {
            DirEntry current = KeyReads.get(view.state(), entry.key());
            if (current == null || !orEmpty(current.value()).equals(orEmpty(entry.value()))) {
                checkTtl(current);
                batch.charge(entry.key(), entry.value());
                batch.add("set", entry.key(), current == null ? entry.flags() : current.flags(), entry.value());
            }
        }
        for (Bytes key : request.changes().deleteOrEmpty()) {
            DirEntry current = KeyReads.get(view.state(), key);
            if (current != null) {
                checkTtl(current);
                batch.charge(key, null);
                batch.add("delete", key, 0, null);
            }
        }
        return batch.toPlan(view.index());
    }

    private void checkTtl(@Nullable DirEntry current) {
        if (request.rejectTtl() && current != null && Deadlines.of(view.state(), current) != null) {
            throw HistoryException.conflict(
                    OUTCOME + ": key " + GoQuote.quote(current.key().utf8())
                            + " has a TTL, which a rollback could not restore. Leave the key out, or wait until it"
                            + " expires");
        }
    }

    private static Bytes orEmpty(@Nullable Bytes value) {
        return Objects.requireNonNullElse(value, Bytes.EMPTY);
    }

    /** Returns the keys in the request. */
    private Set<Bytes> validate(NameFilter keys, Access access) {
        int length = Bytes.of(request.message()).length();
        if (length > SyncRequest.MAX_MESSAGE_BYTES) {
            throw HistoryException.invalid(
                    "Invalid message: it has " + length + " bytes, and the limit is " + SyncRequest.MAX_MESSAGE_BYTES);
        }
        Set<Bytes> seen = new HashSet<>();
        request.changes().setOrEmpty().forEach(entry -> validate(entry.key(), keys, access, seen));
        request.changes().deleteOrEmpty().forEach(key -> validate(key, keys, access, seen));
        return seen;
    }

    /** An unchanged key needs permission too, because the response would otherwise confirm a guess of its value. */
    private void validate(Bytes key, NameFilter keys, Access access, Set<Bytes> seen) {
        if (key.isEmpty()) {
            throw HistoryException.invalid("Missing key name");
        }
        if (key.length() > SyncRequest.MAX_KEY_BYTES) {
            throw HistoryException.invalid("Invalid key: its name has " + key.length() + " bytes, and the limit is "
                    + SyncRequest.MAX_KEY_BYTES);
        }
        if (!keys.matches(key)) {
            throw HistoryException.invalid(
                    "Invalid key " + GoQuote.quote(key.utf8()) + ": it must start with the prefix "
                            + GoQuote.quote(keys.name().utf8()));
        }
        if (!seen.add(key)) {
            throw HistoryException.invalid("Invalid key " + GoQuote.quote(key.utf8()) + ": it is listed twice");
        }
        permissions.require(access, key);
    }

    /**
     * The state decides as long as it has the tombstones since the index, so this also works without history. Once they
     * are reaped, only the journal knows whether one of them was under the prefix.
     */
    private void requireUnchanged(NameFilter keys, Set<Bytes> own, @Unsigned long cas) {
        if (Long.compareUnsigned(cas, view.index()) > 0) {
            throw HistoryException.future("cas", Long.toUnsignedString(cas));
        }
        boolean stateDecides = KeyReads.showsAllChangesAfter(view.state(), keys.name(), cas);
        if (!stateDecides) {
            CasGuard.requireNoRestore(view, cas, OUTCOME);
        }
        if (KeyReads.lastChange(view.state(), keys.name()) <= cas) {
            return;
        }
        RecordAccess access = RecordAccess.of(permissions.authorizer(), keys, keyList);
        ChangedKey changed =
                request.ownKeys() ? changedAfter(own, cas) : KeyReads.changedAfter(view.state(), keys.name(), cas);
        if (changed != null) {
            String name = access.isKeyVisible(changed.key())
                    ? GoQuote.quote(changed.key().utf8())
                    : "a key that ACLs hide";
            throw CasGuard.changed(OUTCOME, name, changed.index(), cas);
        }
        Predicate<Bytes> inDoubt = request.ownKeys()
                ? key -> own.contains(key) && KeyReads.knownChange(view.state(), key) == 0
                : access::isKeyVisible;
        // A later write under the prefix covers a reaped deletion, but is no conflict for a request with own keys.
        if ((stateDecides && !request.ownKeys())
                || KeyReads.lastReaped(view.state()) <= cas
                || (request.ownKeys() && own.stream().noneMatch(inDoubt))) {
            return;
        }
        Selection selection = Selection.of(keys, HistoryKind.KEY);
        CasGuard.requireUnchanged(view, cas, selection, record -> inDoubt.test(record.name()), OUTCOME);
        view.requireNotEvicted(selection, cas, inDoubt);
    }

    private @Nullable ChangedKey changedAfter(Set<Bytes> keys, @Unsigned long cas) {
        return keys.stream()
                .map(key -> new ChangedKey(key, KeyReads.knownChange(view.state(), key)))
                .filter(key -> key.index() > cas)
                .findFirst()
                .orElse(null);
    }
}
