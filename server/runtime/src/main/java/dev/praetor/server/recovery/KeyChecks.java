package dev.praetor.server.recovery;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.server.admission.PrefixLedger;
import dev.praetor.server.admission.StoreUsage;
import dev.praetor.server.recovery.InvalidValues.Invalid;
import dev.praetor.state.kv.KeyRange;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The checks of {@code doctor} for what fills the store and what breaks {@code key_rules}. They name a key only if the
 * caller could list it.
 *
 * @param keyList whether listing keys requires {@code list} access
 */
record KeyChecks(StateReader state, Authorizer authorizer, boolean keyList) {

    private static final int WARNING_PERCENT = 90;
    private static final int MAX_NAMES = 10;
    private static final int LARGEST = 3;
    private static final int MAX_NAME_LENGTH = 200;
    private static final Bytes SLASH = Bytes.of("/");

    private record Share(Bytes prefix, long bytes) {}

    /** Adds the largest prefixes to the check of a store that is nearly full, unless keys are not the cause. */
    Observation store(StoreUsage usage) {
        Observation store = usage.observe();
        String largest = usage.isHigh()
                ? largest().stream()
                        .filter(share -> share.bytes() * 100 >= usage.quota())
                        .map(share -> name(share.prefix()) + " (" + share.bytes() * 100 / usage.quota() + "%)")
                        .collect(Collectors.joining(", "))
                : "";
        return largest.isEmpty()
                ? store
                : new Observation(
                        store.id(),
                        store.problem(),
                        store.message() + ". The largest prefixes are " + largest,
                        store.subjects());
    }

    /** Groups the keys by their first segment. They are sorted, so the members of a group are adjacent. */
    private List<Share> largest() {
        List<Share> largest = new ArrayList<>();
        Cursor<DirEntry> keys = KeyRange.of(state, Bytes.EMPTY).from(Bytes.EMPTY);
        boolean more = keys.next();
        while (more) {
            Bytes first = keys.value().key();
            int slash = first.indexOf(SLASH, 0);
            Bytes prefix = slash < 0 ? first : first.slice(0, slash + 1);
            long bytes = 0;
            do {
                bytes += KeyTables.heapBytes(keys.value());
                more = keys.next();
            } while (more && slash >= 0 && keys.value().key().startsWith(prefix));
            largest.add(new Share(prefix, bytes));
            largest.sort(Comparator.comparingLong(Share::bytes).reversed());
            if (largest.size() > LARGEST) {
                largest.removeLast();
            }
        }
        return largest;
    }

    /** Returns nothing for a cluster without rules. */
    List<Observation> rules(PrefixLedger ledger, InvalidValues values) {
        if (ledger.rules().isEmpty()) {
            return List.of();
        }
        List<Observation> observed = new ArrayList<>();
        List<String> full = new ArrayList<>();
        for (KeyRule rule : ledger.rules().all()) {
            long percent = rule.maxBytes() == 0 ? 0 : ledger.used(rule) * 100 / rule.maxBytes();
            if (percent >= WARNING_PERCENT) {
                // A rule's prefix is a setting, which the caller may read.
                full.add("The prefix " + quote(rule.prefix()) + " uses " + percent + "% of its max_bytes of "
                        + rule.maxBytes());
            }
        }
        if (!full.isEmpty()) {
            observed.add(Problem.PREFIX_FULL.observed(join(full, "")));
        }
        InvalidValues.Result result = values.search(ledger.rules(), state);
        String rest = result.finished() ? "" : ". Not all values were checked yet; run doctor again to continue";
        if (result.invalid().isEmpty()) {
            observed.add(Observation.ok("keys", "No key was found that breaks key_rules" + rest));
        } else {
            List<String> invalid = result.invalid().stream().map(this::describe).toList();
            observed.add(Problem.INVALID_VALUES.observed(
                    join(invalid, invalid.size() < InvalidValues.MAX_FOUND ? "" : "at least ") + rest));
        }
        return List.copyOf(observed);
    }

    private String describe(Invalid invalid) {
        return isVisible(invalid.key())
                ? "The key " + quote(invalid.key()) + " has " + invalid.error().message()
                : "A key that this token may not list has invalid syntax";
    }

    private static String join(List<String> sentences, String bound) {
        List<String> shown = sentences.stream().distinct().limit(MAX_NAMES).toList();
        return String.join(". ", shown)
                + (shown.size() < sentences.size() ? " (" + bound + sentences.size() + " in total)" : "");
    }

    private String name(Bytes prefix) {
        return isVisible(prefix) ? quote(prefix) : "one that this token may not list";
    }

    private boolean isVisible(Bytes name) {
        return authorizer.allows(Resource.KEY, keyList ? Access.LIST : Access.READ, name.array());
    }

    private static String quote(Bytes name) {
        return GoQuote.quote(Excerpt.of(name.utf8(), MAX_NAME_LENGTH));
    }
}
