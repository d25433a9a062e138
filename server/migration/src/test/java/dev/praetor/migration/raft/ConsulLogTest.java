package dev.praetor.migration.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.migration.replay.LogEntry;
import dev.praetor.model.migration.ConsulLogEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ConsulLogTest {
    private final ConsulLog log = new ConsulLog("standby", 1 << 20);

    private static ConsulLogEntry entry(long index, long term) {
        return new ConsulLogEntry(index, term, LogEntry.COMMAND, Bytes.of(index + "/" + term), Bytes.EMPTY);
    }

    private static LeaderMessage append(long term, long prevIndex, long prevTerm, int count, long commitIndex) {
        List<ConsulLogEntry> entries = LongStream.rangeClosed(prevIndex + 1, prevIndex + count)
                .mapToObj(index -> entry(index, term))
                .toList();
        return new LeaderMessage.Entries(term, "leader", prevIndex, prevTerm, entries, commitIndex, Set.of());
    }

    @Test
    void startsWhereTheLeaderIsAndReturnsOnlyCommittedEntries() throws IOException {
        assertThat(log.receive(append(2, 0, 0, 0, 0)).success()).isTrue();
        assertThat(log.baseIndex()).isEqualTo(-1);

        log.receive(append(2, 100, 2, 3, 102));

        assertThat(log.read(99, 200)).isNull();
        assertThat(log.read(100, 101)).containsExactly(entry(101, 2));
        assertThat(log.read(100, 200)).containsExactly(entry(101, 2), entry(102, 2));
    }

    @Test
    void aNewLeaderDoesNotCommitTheEntriesThatItWillReplace() throws IOException {
        log.receive(append(2, 100, 2, 3, 101));

        log.receive(append(3, 101, 2, 0, 103));
        assertThat(log.read(101, 200)).isEmpty();
        assertThat(log.receive(append(3, 103, 3, 1, 103))).isEqualTo(new RaftResponse(3, false, 101));
        log.receive(append(3, 101, 2, 1, 103));

        assertThat(log.read(101, 200)).containsExactly(entry(102, 3));
        assertThat(log.commit(103, 2)).isFalse();
    }

    @Test
    void commitsACutOnlyIfItsTermMatches() throws IOException {
        log.receive(append(2, 100, 2, 3, 100));

        assertThat(log.commit(102, 3)).isFalse();
        assertThat(log.commit(104, 2)).isFalse();
        assertThat(log.read(100, 200)).isEmpty();
        assertThat(log.commit(102, 2)).isTrue();
        assertThat(log.read(100, 200)).hasSize(2);
    }

    @Test
    void aSnapshotBeyondTheLogLeavesAGap() throws IOException {
        log.receive(append(2, 100, 2, 3, 103));

        log.receive(new LeaderMessage.Snapshot(2, "leader", 102, 2, 0, Set.of()));
        assertThat(log.read(100, 200)).hasSize(3);
        log.receive(new LeaderMessage.Snapshot(2, "leader", 104, 2, 0, Set.of()));

        assertThat(log.read(103, 200)).isNull();
    }

    @Test
    void dropsTheOldestEntriesWhenFull() throws IOException {
        log.receive(append(2, 100, 2, 10_000, 10_100));

        assertThat(log.read(100, 200)).isNull();
        assertThat(log.read(log.baseIndex(), 20_000)).hasSizeBetween(4_000, 6_000);
    }

    @Test
    void sendsAnOldLeaderAnErrorInsteadOfTheNewerTerm() throws IOException {
        log.receive(append(3, 100, 2, 1, 100));

        assertThatThrownBy(() -> log.receive(append(2, 0, 0, 0, 0))).hasMessage("a newer leader is known");
        assertThat(log.closedBecause()).isEmpty();
    }

    @Test
    void acknowledgesNothingOnceItIsListedAsAVoter() {
        LeaderMessage promotion =
                new LeaderMessage.Entries(2, "leader", 100, 2, List.of(entry(101, 2)), 100, Set.of("standby"));

        assertThatThrownBy(() -> log.receive(promotion)).hasMessageContaining("as a voter");
        assertThatThrownBy(() -> log.receive(append(2, 0, 0, 0, 0))).hasMessageContaining("as a voter");
    }

    @Test
    void closesIfACommittedEntryChanges() throws IOException {
        log.receive(append(2, 100, 2, 2, 102));

        assertThatThrownBy(() -> log.receive(append(3, 101, 2, 1, 102))).hasMessageContaining("committed entry 102");
    }

    /** Each leader truncates the uncommitted entries at random, and its messages arrive in any order. */
    @Test
    void returnsOnlyTheEntriesOfTheFinalLog() {
        Random random = new Random(Seed.VALUE);
        int read = 0;
        for (int round = 0; round < 300; round++) {
            ConsulLog follower = new ConsulLog("standby", 200L * (2 + random.nextInt(30)));
            List<ConsulLogEntry> leader = new ArrayList<>(List.of(entry(0, 0), entry(1, 1)));
            List<LeaderMessage> inFlight = new ArrayList<>();
            long term = 1;
            int committed = 1;
            for (int step = 0; step < 200; step++) {
                if (random.nextInt(10) == 0) {
                    term++;
                    leader.subList(random.nextInt(committed + 1, leader.size() + 1), leader.size())
                            .clear();
                }
                leader.add(entry(leader.size(), term));
                committed = random.nextInt(4) == 0 ? random.nextInt(committed, leader.size()) : committed;
                int from = Math.max(1, leader.size() - 1 - random.nextInt(12));
                List<ConsulLogEntry> batch = leader.subList(from + 1, random.nextInt(from + 1, leader.size() + 1));
                inFlight.add(
                        random.nextInt(30) == 0
                                ? new LeaderMessage.Snapshot(
                                        term,
                                        "leader",
                                        committed,
                                        leader.get(committed).term(),
                                        0,
                                        Set.of())
                                : new LeaderMessage.Entries(
                                        term, "leader", from, leader.get(from).term(), batch, committed, Set.of()));
                while (!inFlight.isEmpty() && random.nextInt(4) > 0) {
                    deliver(follower, inFlight.remove(random.nextInt(inFlight.size())));
                }
                int after = (int) Math.max(0, follower.baseIndex()) + random.nextInt(2);
                List<ConsulLogEntry> entries = Objects.requireNonNull(follower.read(after, Long.MAX_VALUE));
                if (!entries.isEmpty()) {
                    assertThat(entries).isEqualTo(leader.subList(after + 1, after + 1 + entries.size()));
                    assertThat(entries.getLast().index()).isLessThanOrEqualTo(committed);
                }
                read += entries.size();
            }
        }
        assertThat(read).isGreaterThan(1_000);
    }

    private static void deliver(ConsulLog follower, LeaderMessage message) {
        try {
            assertThat(follower.receive(message).term()).isEqualTo(message.term());
        } catch (IOException refused) {
            assertThat(refused).hasMessage("a newer leader is known");
        }
    }
}
