package dev.praetor.state.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.SeedSource;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Compares the indexes of keys and prefixes with a model that remembers every change. */
class KeyIndexesTest {

    private static final WriteRequest NO_TOKEN = new WriteRequest("");
    private static final List<String> KEYS =
            List.of("a", "a/", "a/x", "a/web1", "a/web2", "a/west", "a/web1/x", "a/web1/y", "ab/x", "b/c/d", "b/c/e");

    private final StateMachine machine = new StateMachine();
    private long raftIndex;

    private long apply(CommandType type, Record request) {
        machine.apply(++raftIndex, new Command(type, request));
        return machine.snapshot().index();
    }

    private void useFeature() {
        apply(SystemStateModule.SYSTEM_METADATA, UsedFeatures.store(ReplayRule.KEY_INDEXES.feature()));
    }

    private long write(String operation, String key) {
        DirEntry entry = new DirEntryBuilder()
                .key(Bytes.of(key))
                .value(Bytes.of("v" + raftIndex))
                .build();
        return apply(MessageType.KVS, new KVSRequest("", operation, entry, NO_TOKEN));
    }

    private void reap(long upTo) {
        apply(MessageType.TOMBSTONE, new TombstoneRequest("", "reap", upTo, NO_TOKEN));
    }

    private DirEntry row(String key) {
        return KeyReads.get(machine.snapshot(), Bytes.of(key));
    }

    private int reapedRows() {
        return machine.snapshot().table(ReapedPrefixes.TABLE).rows().size();
    }

    @ParameterizedTest
    @SeedSource(count = 8)
    void aFolderHasTheIndexOfItsLastChangeAndNoPrefixMissesOne(long seed) {
        Random random = new Random(seed);
        useFeature();
        StateSnapshot saved = machine.snapshot();
        Map<String, Long> changed = new TreeMap<>();
        Map<String, Indexed<List<DirEntry>>> seen = new HashMap<>();
        for (int step = 0; step < 600; step++) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            int choice = random.nextInt(100);
            if (choice < 35) {
                changed.put(key, write("set", key));
            } else if (choice < 75 && row(key) != null) {
                changed.put(key, write("delete", key));
            } else if (choice < 95) {
                reap(Math.max(0, machine.snapshot().index() - random.nextInt(4)));
            } else if (choice < 98) {
                saved = machine.snapshot();
            } else {
                if (choice == 98) {
                    machine.replace(++raftIndex, saved, false);
                } else {
                    apply(MessageType.RESTORE, RestoreRequest.RECOVERY);
                }
                KEYS.forEach(each -> changed.put(each, machine.snapshot().index()));
            }
            for (String each : KEYS) {
                if (row(each) != null) {
                    assertThat(new WithOwnIndex<>(new GetKey(Bytes.of(each)))
                                    .run(machine.snapshot())
                                    .index())
                            .isEqualTo(row(each).raftIndex().modifyIndex())
                            .isEqualTo(changed.get(each));
                }
                for (int length = 0; length <= each.length(); length++) {
                    checkPrefix(each.substring(0, length), changed, seen);
                }
            }
        }
        reap(write("delete-tree", ""));
        assertThat(reapedRows()).isZero();
    }

    private void checkPrefix(String prefix, Map<String, Long> changed, Map<String, Indexed<List<DirEntry>>> seen) {
        var now = new WithOwnIndex<>(new ListEntries(Bytes.of(prefix), Bytes.of(prefix))).run(machine.snapshot());
        var before = seen.put(prefix, now);
        if (before != null) {
            assertThat(now.index())
                    .as(prefix)
                    .isGreaterThanOrEqualTo(before.index() + (before.value().equals(now.value()) ? 0 : 1));
        }
        if (!now.value().isEmpty() && (prefix.isEmpty() || prefix.endsWith("/"))) {
            assertThat(now.index())
                    .as(prefix)
                    .isEqualTo(changed.keySet().stream()
                            .filter(key -> key.startsWith(prefix))
                            .mapToLong(changed::get)
                            .max()
                            .orElseThrow());
        }
    }

    @Test
    void reapedDeletionsTakeFewRowsAndLeaveWithTheirFolder() {
        useFeature();
        write("set", "other");
        for (int number = 1000; number < 2000; number++) {
            write("set", "jobs/" + number);
            write("set", "jobs/" + number + "-done");
            reap(write("delete", "jobs/" + number + "-done"));
        }
        assertThat(reapedRows()).isEqualTo(10);
        reap(write("delete-tree", "jobs/"));
        assertThat(reapedRows()).isOne();
    }

    @Test
    void aLogWithoutTheFeatureKeepsItsIndexes() {
        write("set", "a/x");
        write("set", "a/y");
        reap(write("delete", "a/y"));
        machine.replace(++raftIndex, machine.snapshot(), false);
        apply(MessageType.RESTORE, RestoreRequest.RECOVERY);

        assertThat(row("a/x").raftIndex()).isEqualTo(new RaftIndex(1, 1));
        assertThat(reapedRows()).isZero();
    }

    @Test
    void aRestoreMovesOnlyTheDeadlinesThatApplied() {
        useFeature();
        long written = write("set", "expiring");
        write("set", "permanent");
        Transaction saved = new Transaction(machine.snapshot().tables());
        Deadlines.put(saved, new Deadline(Bytes.of("expiring"), 77, written));
        Deadlines.put(saved, new Deadline(Bytes.of("permanent"), 77, written));

        machine.replace(++raftIndex, StateSnapshot.of(9, 0, 0, saved.freeze()), false);

        assertThat(row("expiring").raftIndex()).isEqualTo(new RaftIndex(written, 10));
        assertThat(Deadlines.of(machine.snapshot(), row("expiring")).millis()).isEqualTo(77);
        assertThat(Deadlines.of(machine.snapshot(), row("permanent"))).isNull();
    }
}
