package dev.praetor.server;

import dev.praetor.base.Bytes;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Causes lasting failures of leader tasks, and reads what {@code doctor} is told about them. */
public final class TestFailures {
    private TestFailures() {}

    /** Returns each failing entry with its error. */
    public static List<String> of(TestServer leader) {
        return leader.node.context().failingEntries().lasting().stream()
                .map(failure -> failure.subject().description() + ": " + failure.error())
                .toList();
    }

    /** Makes the second server of a cluster report a capacity, which sets the quota. */
    public static void limitStore(TestCluster cluster, int mebibytes) {
        cluster.gossip.alive(
                FakeGossip.server("server-1", "1", 8301, Map.of(CapacityTag.TAG, Integer.toString(mebibytes))));
        cluster.timers.advance(Duration.ofSeconds(1));
    }

    /** Fills the store with keys, including the general reserve of a quota of 1 MiB. */
    public static void fillStore(TestCluster cluster, TestServer leader) {
        limitStore(cluster, 1);
        Consensus consensus = leader.node.consensus();
        int keys = 0;
        for (int size : List.of(100_000, 5_000, 0)) {
            List<String> errors = new ArrayList<>();
            while (errors.stream().allMatch(String::isEmpty)) {
                DirEntry entry = new DirEntryBuilder()
                        .key(Bytes.of("fill/" + keys++))
                        .value(Bytes.wrap(new byte[size]))
                        .build();
                consensus
                        .apply(
                                new Command(MessageType.KVS, new KVSRequest("", "set", entry, TestServer.NO_TOKEN)),
                                consensus.leadership().term())
                        .whenDone(outcome -> errors.add(Submission.error(outcome)));
            }
        }
    }
}
