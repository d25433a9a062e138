package dev.praetor.interop.fault.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the checker rejects invalid histories and accepts valid histories. */
@Tag("slow")
final class LinearizabilityTest {

    private static final long SEED = Seed.VALUE;

    private static final Linearizability<KvModel.State, KvCall, KvResponse> KEYS =
            new Linearizability<>(new KvModel(), Duration.ofSeconds(5));
    private static final Linearizability<LockModel.State, LockCall, LockResponse> LOCKS =
            new Linearizability<>(new LockModel(), Duration.ofSeconds(5));

    private static Operation<KvCall, KvResponse> put(long from, long to, String value) {
        return new Operation<>(1, new KvCall.Put("g", "k", value), new KvResponse.Done(), from, to);
    }

    private static Operation<KvCall, KvResponse> get(long from, long to, @Nullable KvEntry observed) {
        return new Operation<>(
                2, new KvCall.Get("g", "k"), new KvResponse.Found(Optional.ofNullable(observed)), from, to);
    }

    private static Operation<KvCall, KvResponse> swap(
            long from, long to, @Nullable KvEntry expected, String value, boolean done) {
        return new Operation<>(3, new KvCall.Swap("g", "k", expected, value), new KvResponse.Swapped(done), from, to);
    }

    private static KvEntry entry(String value, long index) {
        return new KvEntry(value, index);
    }

    @SafeVarargs
    private static void accepts(Operation<KvCall, KvResponse>... history) {
        List<Operation<KvCall, KvResponse>> operations = new ArrayList<>();
        for (Operation<KvCall, KvResponse> operation : history) {
            operations.add(operation);
        }
        assertThat(KEYS.check(operations)).isEmpty();
    }

    @SafeVarargs
    private static void rejects(Operation<KvCall, KvResponse>... history) {
        List<Operation<KvCall, KvResponse>> operations = new ArrayList<>();
        for (Operation<KvCall, KvResponse> operation : history) {
            operations.add(operation);
        }
        assertThat(KEYS.check(operations)).singleElement().isInstanceOf(Verdict.Violation.class);
    }

    @Test
    void acceptsEitherValueDuringAWrite() {
        accepts(put(0, 10, "a"), put(20, 60, "b"), get(30, 40, entry("a", 7)), get(35, 50, entry("b", 8)));
        accepts(put(0, 10, "a"), put(20, 60, "b"), get(30, 50, entry("b", 8)), get(35, 40, entry("a", 7)));
    }

    @Test
    void rejectsNewValueThenOldValue() {
        rejects(put(0, 10, "a"), put(20, 60, "b"), get(25, 30, entry("b", 8)), get(35, 40, entry("a", 7)));
    }

    @Test
    void rejectsStaleRead() {
        rejects(put(0, 10, "a"), put(20, 30, "b"), get(40, 50, entry("a", 7)));
    }

    @Test
    void rejectsLostWrite() {
        rejects(put(0, 10, "a"), get(20, 30, null));
    }

    @Test
    void rejectsValueNeverWritten() {
        rejects(put(0, 10, "a"), get(20, 30, entry("z", 7)));
    }

    @Test
    void rejectsTwoSwapsFromTheSameValue() {
        KvEntry first = entry("a", 7);
        rejects(put(0, 10, "a"), swap(20, 40, first, "b", true), swap(30, 50, first, "c", true));
        accepts(put(0, 10, "a"), swap(20, 40, first, "b", true), swap(30, 50, first, "c", false));
        rejects(swap(20, 40, null, "b", true), swap(30, 50, null, "c", true));
    }

    @Test
    void rejectsSpuriousSwapFailure() {
        rejects(put(0, 10, "a"), get(11, 12, entry("a", 7)), swap(20, 40, entry("a", 7), "b", false));
    }

    @Test
    void unacknowledgedWriteMayApplyLateOrNever() {
        Operation<KvCall, KvResponse> lost = Operation.open(9, new KvCall.Put("g", "k", "late"), 5);
        accepts(put(0, 10, "a"), lost, get(20, 30, entry("a", 7)), get(900, 910, entry("late", 9)));
        accepts(put(0, 10, "a"), lost, get(20, 30, entry("a", 7)), get(900, 910, entry("a", 7)));
        rejects(put(0, 10, "a"), lost, get(20, 30, entry("late", 9)), get(900, 910, entry("a", 7)));
        rejects(put(0, 10, "a"), get(1, 4, entry("late", 9)), lost);
    }

    @Test
    void writeAppliedTwiceIsRejected() {
        rejects(
                put(0, 10, "a"),
                get(11, 12, entry("a", 7)),
                put(20, 30, "b"),
                get(31, 32, entry("b", 8)),
                get(40, 50, entry("a", 9)));
    }

    @Test
    void rejectsIndexThatGoesBackwards() {
        rejects(put(0, 10, "a"), get(11, 12, entry("a", 7)), put(20, 30, "b"), get(40, 50, entry("b", 6)));
        rejects(put(0, 10, "a"), get(11, 12, entry("a", 7)), get(40, 50, entry("a", 8)));
    }

    @Test
    void rejectsHalfATransaction() {
        KvCall both =
                new KvCall.Transaction("g", List.of(new KvCall.Step.Write("k", "a"), new KvCall.Step.Write("l", "b")));
        Operation<KvCall, KvResponse> written = new Operation<>(
                1, both, new KvResponse.Committed(Map.of("k", entry("a", 7), "l", entry("b", 7))), 0, 30);
        Operation<KvCall, KvResponse> half = new Operation<>(
                2, new KvCall.ListGroup("g"), new KvResponse.Listed(Map.of("k", entry("a", 7))), 10, 20);
        rejects(written, half);
        Operation<KvCall, KvResponse> complete = new Operation<>(
                2,
                new KvCall.ListGroup("g"),
                new KvResponse.Listed(Map.of("k", entry("a", 7), "l", entry("b", 7))),
                10,
                20);
        accepts(written, complete);
        accepts(Operation.open(1, both, 0), complete);
        rejects(Operation.open(1, both, 0), half);
    }

    @Test
    void checksPartitionsIndependently() {
        Operation<KvCall, KvResponse> elsewhere = new Operation<>(
                2, new KvCall.Get("other", "k"), new KvResponse.Found(Optional.of(entry("a", 7))), 20, 30);
        List<Verdict<KvCall, KvResponse>> verdicts =
                KEYS.check(List.of(put(0, 10, "a"), get(12, 14, entry("a", 7)), elsewhere));
        assertThat(verdicts)
                .singleElement()
                .satisfies(verdict -> assertThat(Report.of(verdict))
                        .contains("part other")
                        .contains("get k -> Found[entry=Optional[a@7]]"));
    }

    @Test
    void acceptsHistoriesOfACorrectStore() {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int round = 0; round < 300; round++) {
            int keys = 1 + random.nextInt(3);
            KvHistories histories = new KvHistories(random.split(), keys, 1 + random.nextInt(8), 0.04);
            List<Operation<KvCall, KvResponse>> history = histories.create(20 + random.nextInt(120));
            assertThat(KEYS.check(history))
                    .as("round %d, seed %d", round, SEED)
                    .allSatisfy(verdict ->
                            assertThat(verdict).as(Report.of(verdict)).isInstanceOf(Verdict.Undecided.class));
        }
    }

    @Test
    void decidesLongHistoriesWithManyClients() {
        List<Operation<KvCall, KvResponse>> history =
                new KvHistories(new SplittableRandom(SEED), 2, 6, 0.002).create(2000);
        assertThat(KEYS.check(history)).as("seed %d", SEED).isEmpty();
    }

    /** Adds a read of a value that was definitely overwritten before the read began. */
    @Test
    void rejectsAValidHistoryWithOneStaleRead() {
        SplittableRandom random = new SplittableRandom(SEED);
        int mutated = 0;
        for (int round = 0; round < 40; round++) {
            List<Operation<KvCall, KvResponse>> history = new KvHistories(random.split(), 1, 4, 0.02).create(30);
            List<Operation<KvCall, KvResponse>> broken = withStaleRead(history, random);
            if (broken != null) {
                mutated++;
                assertThat(KEYS.check(broken))
                        .as("round %d, seed %d", round, SEED)
                        .singleElement()
                        .isInstanceOf(Verdict.Violation.class);
            }
        }
        assertThat(mutated).isGreaterThan(20);
    }

    private static @Nullable List<Operation<KvCall, KvResponse>> withStaleRead(
            List<Operation<KvCall, KvResponse>> history, SplittableRandom random) {
        List<Operation<KvCall, KvResponse>> puts = history.stream()
                .filter(operation -> operation.completed() && operation.input() instanceof KvCall.Put)
                .toList();
        for (Operation<KvCall, KvResponse> old : puts) {
            for (Operation<KvCall, KvResponse> newer : puts) {
                if (newer.callNanos() > old.returnNanos()) {
                    String value = ((KvCall.Put) old.input()).value();
                    long called = newer.returnNanos() + 1 + random.nextLong(3000);
                    List<Operation<KvCall, KvResponse>> broken = new ArrayList<>(history);
                    broken.add(get(called, called + 2000, entry(value, 1_000_000)));
                    return broken;
                }
            }
        }
        return null;
    }

    @Test
    void counterexampleIsMinimized() {
        List<Operation<KvCall, KvResponse>> history = new ArrayList<>();
        for (int number = 0; number < 6; number++) {
            long begin = 100L * number;
            history.add(put(begin, begin + 10, "old" + number));
            history.add(get(begin + 20, begin + 30, entry("old" + number, 10 + number)));
            history.add(swap(begin + 40, begin + 50, entry("never", 5), "x" + number, false));
        }
        history.add(get(1000, 1010, entry("old4", 14)));
        history.add(get(1100, 1110, entry("old5", 15)));
        assertThat(KEYS.check(history)).singleElement().satisfies(verdict -> {
            Verdict.Violation<KvCall, KvResponse> violation = (Verdict.Violation<KvCall, KvResponse>) verdict;
            assertThat(violation.counterexample())
                    .as(Report.of(verdict))
                    .contains(get(1000, 1010, entry("old4", 14)))
                    .doesNotContain(get(1100, 1110, entry("old5", 15)))
                    .hasSizeLessThan(9);
        });
    }

    private static Operation<LockCall, LockResponse> acquire(long from, long to, String session, boolean done) {
        return new Operation<>(1, new LockCall.Acquire("l", session), new LockResponse.Changed(done), from, to);
    }

    private static Operation<LockCall, LockResponse> release(long from, long to, String session, boolean done) {
        return new Operation<>(1, new LockCall.Release("l", session), new LockResponse.Changed(done), from, to);
    }

    private static Operation<LockCall, LockResponse> readHolder(long from, long to, String holder, long index) {
        return new Operation<>(2, new LockCall.ReadHolder("l"), new LockResponse.Holder(holder, index), from, to);
    }

    @Test
    void rejectsTwoHoldersOfALock() {
        assertThat(LOCKS.check(List.of(acquire(0, 10, "s", true), acquire(20, 30, "t", true))))
                .hasSize(1);
        assertThat(LOCKS.check(List.of(
                        acquire(0, 10, "s", true),
                        release(15, 25, "s", true),
                        acquire(20, 30, "t", true),
                        readHolder(40, 50, "t", 2))))
                .isEmpty();
    }

    @Test
    void rejectsFailureToAcquireAFreeLock() {
        assertThat(LOCKS.check(
                        List.of(acquire(0, 10, "s", true), release(20, 30, "s", true), acquire(40, 50, "t", false))))
                .hasSize(1);
    }

    @Test
    void rejectsLockThatWasLost() {
        assertThat(LOCKS.check(List.of(acquire(0, 10, "s", true), readHolder(20, 30, "", 1))))
                .hasSize(1);
        assertThat(LOCKS.check(List.of(acquire(0, 10, "s", true), release(20, 30, "s", false))))
                .hasSize(1);
        assertThat(LOCKS.check(List.of(
                        acquire(0, 10, "s", true),
                        Operation.open(2, new LockCall.Destroy("l", "s"), 5),
                        readHolder(20, 30, "", 1))))
                .isEmpty();
    }

    @Test
    void rejectsLockTakenTwiceByOneCall() {
        assertThat(LOCKS.check(
                        List.of(acquire(0, 10, "s", true), release(20, 30, "s", true), readHolder(40, 50, "", 2))))
                .hasSize(1);
    }

    @Test
    void rejectsLockTakenForADestroyedSession() {
        Operation<LockCall, LockResponse> destroyed =
                new Operation<>(1, new LockCall.Destroy("l", "s"), new LockResponse.Destroyed(), 0, 10);
        assertThat(LOCKS.check(List.of(destroyed, acquire(20, 30, "s", true)))).hasSize(1);
        assertThat(LOCKS.check(List.of(
                        destroyed,
                        new Operation<>(1, new LockCall.Acquire("l", "s"), new LockResponse.NoSuchSession(), 20, 30))))
                .isEmpty();
    }

    @Test
    void searchThatTakesTooLongIsUndecided() {
        Linearizability<KvModel.State, KvCall, KvResponse> expired =
                new Linearizability<>(new KvModel(), Duration.ofMillis(-1));
        List<Operation<KvCall, KvResponse>> history =
                new KvHistories(new SplittableRandom(SEED), 1, 8, 0.3).create(3000);
        assertThat(expired.check(history)).singleElement().isInstanceOf(Verdict.Undecided.class);
    }
}
