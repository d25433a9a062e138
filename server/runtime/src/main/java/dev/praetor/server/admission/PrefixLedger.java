package dev.praetor.server.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Bytes;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.KeyRange;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.table.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the {@link KeyRules} in effect, and counts the bytes under each prefix that has {@code max_bytes}. A prefix is
 * scanned when it gets its limit and when the state is replaced, and follows the commits from then on. Every server
 * counts, so a new leader is ready at once and nothing is stored.
 *
 * <p><b>Problem.</b> A command's growth is measured against the current state, but other commands are in flight. A
 * hundred transactions that each delete the same large key and create another all seem to add nothing.
 *
 * <p><b>Invariant.</b> Bytes are spent only once. A command <em>claims</em> its growth until it has an outcome. If it
 * pays for one key with the bytes that it frees in another, it <em>pledges</em> that key, and other commands count the
 * key as already deleted. It cannot pay with a key that a command in flight stores, because that may come last.
 *
 * <p>One race remains: a write that replaces a key can be overtaken by the key's deletion, whose room a third write
 * then takes. That exceeds the limit by at most the writes in flight, and cannot add up, because nothing grows above
 * the limit. Claiming each value's whole size would prevent it, but would reject overwrites in a full prefix.
 *
 * <p>Thread-safe.
 */
public final class PrefixLedger {

    private volatile KeyRules rules = KeyRules.NONE;

    /** Lets commits skip their changes while no prefix has a limit. */
    private volatile boolean counting;

    @GuardedBy("this")
    private final Map<Bytes, Account> accounts = new HashMap<>();

    /** How many commands in flight store each limited key. */
    @GuardedBy("this")
    private final Map<Bytes, Integer> storing = new HashMap<>();

    /** How many commands in flight have pledged each key. */
    @GuardedBy("this")
    private final Map<Bytes, Integer> pledged = new HashMap<>();

    /** Guarded by the ledger. */
    private static final class Account {
        long used;
        long claimed;

        /** The index of the last scan, which already includes the commits up to it. */
        @Unsigned
        long scanned;
    }

    /** The outcome of {@link #claim}. */
    sealed interface Decision {}

    /** @param needed the bytes that the prefix would use with the command and those in flight */
    record Full(KeyRule rule, long needed) implements Decision {}

    /** Must be {@linkplain #release released} once the command has an outcome. */
    static final class Claim implements Decision {
        private final Map<Account, Long> growth = new HashMap<>();
        private final List<Bytes> stores = new ArrayList<>();
        private final List<Bytes> pledges = new ArrayList<>();
    }

    public KeyRules rules() {
        return rules;
    }

    /** Replaces the rules. Scans only the prefixes that had no limit before. */
    public synchronized void configure(List<KeyRule> changed, Supplier<StateSnapshot> state) {
        List<Bytes> limited = changed.stream()
                .filter(rule -> rule.maxBytes() > 0)
                .map(KeyRule::prefix)
                .toList();
        // Set before the state is read, so that every later commit under a limit waits for this lock.
        rules = new KeyRules(changed);
        counting = !limited.isEmpty();
        Map<Bytes, Account> previous = Map.copyOf(accounts);
        accounts.clear();
        for (Bytes prefix : limited) {
            Account known = previous.get(prefix);
            accounts.put(prefix, known == null ? open(prefix, state) : known);
        }
    }

    private static Account open(Bytes prefix, Supplier<StateSnapshot> state) {
        Account account = new Account();
        try {
            scan(prefix, account, state.get());
        } catch (MemoryLimitException installingSnapshot) {
            // This follower has no state at the moment. It scans when the leader's snapshot replaces it.
        }
        return account;
    }

    private static void scan(Bytes prefix, Account account, StateSnapshot state) {
        account.used = 0;
        account.scanned = state.index();
        KeyRange.of(state, prefix).forEach(entry -> account.used += KeyTables.heapBytes(entry));
    }

    /** A commit listener's method. */
    public synchronized void replaced(StateSnapshot state) {
        accounts.forEach((prefix, account) -> scan(prefix, account, state));
    }

    /** A commit listener's method. Takes the lock only for keys under a limit. */
    public void committed(StateSnapshot state, ChangeSet changes) {
        if (counting) {
            changes.forEach(KeyTables.KEYS, change -> {
                if (!rules.limiting(change.row().key()).isEmpty()) {
                    count(change, state.index());
                }
            });
        }
    }

    private synchronized void count(Change<DirEntry> change, @Unsigned long index) {
        for (KeyRule rule : rules.limiting(change.row().key())) {
            Account account = account(rule);
            if (index > account.scanned) {
                account.used += size(change.after()) - size(change.before());
            }
        }
    }

    private static long size(@Nullable DirEntry entry) {
        return entry == null ? 0 : KeyTables.heapBytes(entry);
    }

    /** Returns the bytes under a rule's prefix, or 0 if the prefix has no limit. */
    public synchronized long used(KeyRule rule) {
        return account(rule).used;
    }

    @GuardedBy("this")
    private Account account(KeyRule rule) {
        Account account = accounts.get(rule.prefix());
        return account == null ? new Account() : account;
    }

    /** Reads the state under the lock, so that a command is always counted as in flight or as applied. */
    synchronized Decision claim(KeyWrites writes, Supplier<StateSnapshot> states) {
        StateSnapshot state = states.get();
        Decision decision = claim(writes.sizes(state, false), state);
        return decision instanceof Full && writes.deletesTree() ? claim(writes.sizes(state, true), state) : decision;
    }

    @GuardedBy("this")
    private Decision claim(Map<Bytes, Long> sizes, StateSnapshot state) {
        Claim claim = new Claim();
        Map<KeyRule, Long> growth = new HashMap<>();
        List<Bytes> shrinking = new ArrayList<>();
        boolean grows = false;
        for (Map.Entry<Bytes, Long> write : sizes.entrySet()) {
            Bytes key = write.getKey();
            List<KeyRule> limits = rules.limiting(key);
            if (limits.isEmpty()) {
                continue;
            }
            if (write.getValue() > 0) {
                claim.stores.add(key);
            }
            long change = write.getValue() - (pledged.containsKey(key) ? 0 : size(KeyReads.get(state, key)));
            if (change < 0 && storing.containsKey(key)) {
                continue;
            }
            if (change < 0) {
                shrinking.add(key);
            }
            grows |= change > 0;
            limits.forEach(rule -> growth.merge(rule, change, Long::sum));
        }
        for (Map.Entry<KeyRule, Long> each : growth.entrySet()) {
            Account account = account(each.getKey());
            if (each.getValue() > 0) {
                long needed = account.used + account.claimed + each.getValue();
                if (needed > each.getKey().maxBytes()) {
                    return new Full(each.getKey(), needed);
                }
                claim.growth.put(account, each.getValue());
            }
        }
        if (grows) {
            claim.pledges.addAll(shrinking);
        }
        book(claim, 1);
        return claim;
    }

    synchronized void release(Claim claim) {
        book(claim, -1);
    }

    @GuardedBy("this")
    private void book(Claim claim, int sign) {
        claim.growth.forEach((account, bytes) -> account.claimed += sign * bytes);
        adjust(storing, claim.stores, sign);
        adjust(pledged, claim.pledges, sign);
    }

    private static void adjust(Map<Bytes, Integer> counts, List<Bytes> keys, int sign) {
        keys.forEach(key -> counts.merge(key, sign, (count, more) -> count + more == 0 ? null : count + more));
    }
}
