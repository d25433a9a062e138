package dev.praetor.migration.plan;

import dev.praetor.base.Bytes;
import dev.praetor.migration.plan.ModelLog.Entry;
import dev.praetor.migration.plan.ModelLog.Position;
import dev.praetor.migration.raft.ConsulLog;
import dev.praetor.migration.raft.LeaderMessage;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.migration.replay.LogEntry;
import dev.praetor.model.migration.ConsulLogEntry;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The replication from every Consul leader, including deposed ones, to Praetor's leader. It is pipelined, and its
 * messages may be lost or overtake each other. An entry's data is the ID of its write.
 */
final class ModelFeed {

    private record Sender(String id, long term) {}

    /** The first entry that arrived at each index, whether or not it was committed. */
    final Map<Long, ConsulLogEntry> firstReceived = new HashMap<>();

    private final Network network;
    private final Map<Sender, Long> sent = new HashMap<>();
    private @Nullable ConsulLog log;
    private long disruptedUntil;

    ModelFeed(Network network) {
        this.network = network;
    }

    void follow(ConsulLog receiver) {
        if (receiver.closedBecause().isEmpty()) {
            log = receiver;
            sent.clear();
            firstReceived.clear();
        }
    }

    /** Loses half of the messages for a while, and delays the others. */
    void disrupt(long duration) {
        disruptedUntil = network.now() + duration;
    }

    void replicate(ModelServer leader) {
        ConsulLog receiver = log;
        if (receiver == null || !receiver.closedBecause().isEmpty()) {
            return;
        }
        Sender sender = new Sender(leader.id, leader.term());
        long last = leader.log.last().index();
        // The leader resumes wherever it was when the standby last responded.
        long from = sent.computeIfAbsent(sender, _ -> Math.max(1, last - network.random.nextInt(20)));
        Position previous = leader.log.at(from);
        List<Entry> entries = leader.log.after(from);
        LeaderMessage message;
        if (previous == null || entries == null) {
            ModelLog.Snapshot snapshot = leader.log.newestOnDisk();
            message = new LeaderMessage.Snapshot(
                    sender.term(), sender.id(), snapshot.index(), snapshot.term(), 0, Set.of());
            sent.put(sender, snapshot.index());
        } else {
            message = new LeaderMessage.Entries(
                    sender.term(),
                    sender.id(),
                    from,
                    previous.term(),
                    entries.stream().map(ModelFeed::encode).toList(),
                    leader.log.applied(),
                    Set.of());
            sent.put(sender, last);
        }
        boolean disrupted = network.now() < disruptedUntil;
        if (!disrupted || network.random.nextBoolean()) {
            network.after(
                    disrupted ? network.random.nextInt(2_000) : 0,
                    () -> network.send(leader.id, Simulation.PRAETOR, () -> deliver(receiver, sender, message)));
        }
    }

    private void deliver(ConsulLog receiver, Sender sender, LeaderMessage message) {
        RaftResponse response;
        try {
            response = receiver.receive(message);
        } catch (IOException refused) {
            return;
        }
        Writes.check(response.term() == sender.term(), "the standby deposes Consul's leader");
        if (!response.success()) {
            sent.computeIfPresent(sender, (_, index) -> Math.min(index, response.lastLog()));
        } else if (message instanceof LeaderMessage.Entries request) {
            request.entries().forEach(entry -> firstReceived.putIfAbsent(entry.index(), entry));
        }
    }

    private static ConsulLogEntry encode(Entry entry) {
        Writes.Write write = entry.write();
        return write == null
                ? new ConsulLogEntry(entry.index(), entry.term(), LogEntry.NOOP, Bytes.EMPTY, Bytes.EMPTY)
                : new ConsulLogEntry(
                        entry.index(),
                        entry.term(),
                        LogEntry.COMMAND,
                        Bytes.of(Integer.toString(write.id())),
                        Bytes.EMPTY);
    }
}
