package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The entries whose last write the servers rejected. The same write is repeated only after a backoff, but a new
 * definition or status is tried at once. Thread-safe.
 */
final class Rejections {

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** An error can quote the whole definition. */
    private static final int MAX_REASON_LENGTH = 512;

    private final Timers timers;
    private final RandomGenerator random;
    private final Consumer<Entry> onDue;

    @GuardedBy("this")
    private final Map<Entry, Rejection> rejected = new HashMap<>();

    @GuardedBy("this")
    private final Set<Entry> due = new HashSet<>();

    private record Rejection(Attempt attempt, RejectedEntry report, ErrorCode code, long count, Timers.Timeout retry) {}

    /**
     * What a write asked for.
     *
     * @param registrations compared by identity, so that a caller who registers again gets another attempt
     * @param values compared by equality
     */
    private record Attempt(List<Object> registrations, List<Object> values) {

        /** A service's attempt omits the results of its checks, so that a new result does not repeat it. */
        static Attempt of(SyncStep step, LocalSnapshot local) {
            return switch (step) {
                case SyncStep.PushService(LocalService service, var _) -> {
                    List<Object> registrations = new ArrayList<>(List.of(service));
                    local.checksOf(service.id()).stream()
                            .filter(check -> !check.check().isSuspicion())
                            .forEach(check -> registrations.add(check.type()));
                    yield new Attempt(registrations, List.of());
                }
                case SyncStep.PushCheck(LocalCheck check) ->
                    new Attempt(
                            List.of(check.type()),
                            List.of(check.token(), check.check().status()));
                case SyncStep.ReportHealth report -> new Attempt(List.of(), report.summary());
                default -> new Attempt(List.of(), List.of());
            };
        }

        @SuppressWarnings("ReferenceEquality") // see above
        boolean matches(Attempt other) {
            return values.equals(other.values)
                    && registrations.size() == other.registrations.size()
                    && IntStream.range(0, registrations.size())
                            .allMatch(index -> registrations.get(index) == other.registrations.get(index));
        }

        /** Omits the token. */
        @Override
        public String toString() {
            return "Attempt";
        }
    }

    /** @param onDue called without a lock when an entry's backoff ends */
    Rejections(Timers timers, RandomGenerator random, Consumer<Entry> onDue) {
        this.timers = timers;
        this.random = random;
        this.onDue = onDue;
    }

    synchronized SyncPlan.Standing standing(SyncStep step, LocalSnapshot local) {
        Entry entry = Entry.of(step);
        Rejection last = rejected.get(entry);
        if (last == null || !last.attempt().matches(Attempt.of(step, local))) {
            return SyncPlan.Standing.FRESH;
        }
        return due.contains(entry) ? SyncPlan.Standing.DUE : SyncPlan.Standing.REJECTED;
    }

    /** @param serviceName see {@link RejectedEntry} */
    synchronized void add(SyncStep step, LocalSnapshot local, String serviceName, Throwable cause) {
        Entry entry = Entry.of(step);
        Rejection last = remove(entry);
        long count = last == null ? 1 : last.count() + 1;
        String reason = ErrorMessages.original(cause);
        rejected.put(
                entry,
                new Rejection(
                        Attempt.of(step, local),
                        new RejectedEntry(
                                entry.toString(),
                                serviceName,
                                reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH))),
                        ErrorCode.of(cause),
                        count,
                        timers.schedule(BACKOFF.jitteredBelow(count, random), () -> release(entry))));
    }

    /** Ends an entry's backoff, if it has one. */
    void release(Entry entry) {
        if (markDue(entry)) {
            onDue.accept(entry);
        }
    }

    /** Lets the next comparison of an entry write it, and returns whether it was rejected. */
    synchronized boolean markDue(Entry entry) {
        if (!rejected.containsKey(entry)) {
            return false;
        }
        due.add(entry);
        return true;
    }

    /** Lets the next full sync write all entries. */
    synchronized void markAllDue() {
        due.addAll(rejected.keySet());
    }

    synchronized void forget(Entry entry) {
        remove(entry);
    }

    synchronized void forgetIf(Predicate<Entry> settled) {
        for (Entry entry : List.copyOf(rejected.keySet())) {
            if (settled.test(entry)) {
                remove(entry);
            }
        }
    }

    @GuardedBy("this")
    private @Nullable Rejection remove(Entry entry) {
        due.remove(entry);
        Rejection last = rejected.remove(entry);
        if (last != null) {
            last.retry().cancel();
        }
        return last;
    }

    synchronized @Nullable RejectedEntry of(Entry entry) {
        Rejection last = rejected.get(entry);
        return last == null ? null : last.report();
    }

    synchronized boolean wasDenied(Entry entry) {
        Rejection last = rejected.get(entry);
        return last != null && last.code().isDenial();
    }

    /** Omits health reports, which only follow another rejection. */
    synchronized List<RejectedEntry> all() {
        return rejected.entrySet().stream()
                .filter(each -> each.getKey().kind() != Entry.Kind.HEALTH)
                .map(each -> each.getValue().report())
                .sorted(Comparator.comparing(RejectedEntry::description))
                .toList();
    }
}
