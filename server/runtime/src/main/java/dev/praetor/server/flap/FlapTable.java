package dev.praetor.server.flap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CheckKey;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The checks that failed recently, and the latest report of each held check. An entry is <i>void</i>, and {@link #get}
 * ignores it, once its {@link Lifetime} is over. Thread-safe; reads take no lock.
 */
final class FlapTable {
    /** The characters that are kept of a shortened status or output. */
    static final int SHORT_TEXT = 256;

    private static final Entry VOID = new Entry(new Lifetime(0, 0, 0), FlapState.steady(false), "", "");

    private final Map<CheckKey, Entry> entries = new ConcurrentHashMap<>();
    private final long maxReportBytes;

    @GuardedBy("this")
    private long reportBytes;

    /** Ends with an election, a restore or the check's deregistration, each of which changes one value. */
    record Lifetime(
            long term,
            @Unsigned long restoreIndex,
            @Unsigned long createIndex) {
        static Lifetime of(long term, StateSnapshot state, HealthCheck stored) {
            return new Lifetime(term, state.floor(), stored.raftIndex().createIndex());
        }
    }

    /** The status and output are those of the latest report, and empty unless the check is held. */
    record Entry(Lifetime lifetime, FlapState state, String status, String output) {
        HeldReports.Report report() {
            return new HeldReports.Report(status, output);
        }

        private long reportBytes() {
            return 2L * (status.length() + output.length());
        }
    }

    /** @param maxReportBytes the size of all hidden reports beyond which new ones are shortened */
    FlapTable(long maxReportBytes) {
        this.maxReportBytes = maxReportBytes;
    }

    /** Returns the entry of a stored check, unless it is void or a write has bypassed it while damping was off. */
    @Nullable
    Entry get(long term, StateSnapshot state, HealthCheck stored) {
        Entry entry = entries.get(CheckKey.of(stored));
        if (entry == null || !entry.lifetime().equals(Lifetime.of(term, state, stored))) {
            return null;
        }
        boolean current = entry.state().held()
                ? ServicePolicy.isHeld(stored)
                : entry.state().critical() == isCritical(stored);
        return current ? entry : null;
    }

    synchronized void put(Lifetime lifetime, FlapState state, HealthCheck report) {
        CheckKey key = CheckKey.of(report);
        Entry entry = state.held()
                ? new Entry(lifetime, state, report.status(), report.output())
                : new Entry(lifetime, state, "", "");
        Entry replaced = entries.get(key);
        reportBytes -= replaced == null ? 0 : replaced.reportBytes();
        if (reportBytes + entry.reportBytes() > maxReportBytes) {
            entry = new Entry(lifetime, state, shorten(entry.status()), shorten(entry.output()));
        }
        reportBytes += entry.reportBytes();
        entries.put(key, entry);
    }

    /** Adds a void entry unless the check has one, so that the next sweep visits the check. */
    synchronized void addVoid(CheckKey key) {
        entries.putIfAbsent(key, VOID);
    }

    synchronized void remove(CheckKey key) {
        Entry removed = entries.remove(key);
        reportBytes -= removed == null ? 0 : removed.reportBytes();
    }

    /** Returns a live view. */
    Set<CheckKey> keys() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    long countHeld() {
        return entries.values().stream().filter(entry -> entry.state().held()).count();
    }

    /** The catalog stores an empty status as critical. */
    static boolean isCritical(HealthCheck check) {
        return check.status().isEmpty() || check.isCritical();
    }

    static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= SHORT_TEXT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, SHORT_TEXT)) + "... (truncated)";
    }
}
