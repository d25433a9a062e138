package dev.praetor.consensus;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Forwards every call to another Raft node. It has no state; a subclass overrides the calls that it decorates. */
public abstract class ForwardingConsensus implements Consensus {

    private final Consensus raft;

    protected ForwardingConsensus(Consensus raft) {
        this.raft = raft;
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        return raft.apply(command, expectedTerm);
    }

    @Override
    public Reply<Void> addMember(Member member) {
        return raft.addMember(member);
    }

    @Override
    public boolean bootstrap(List<Member> voters) {
        return raft.bootstrap(voters);
    }

    @Override
    public Reply<Void> readIndex() {
        return raft.readIndex();
    }

    @Override
    public boolean mustConfirm(QueryOptions options) {
        return raft.mustConfirm(options);
    }

    @Override
    public StateSnapshot snapshot() {
        return raft.snapshot();
    }

    @Override
    public Leadership leadership() {
        return raft.leadership();
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        raft.onLeadership(listener);
    }

    @Override
    public void onCluster(Consumer<String> listener) {
        raft.onCluster(listener);
    }

    @Override
    public StorageStatus storage() {
        return raft.storage();
    }

    @Override
    public DiskHealth disk() {
        return raft.disk();
    }

    @Override
    public StorageReport storageReport() {
        return raft.storageReport();
    }

    @Override
    public boolean isCommitStuck() {
        return raft.isCommitStuck();
    }

    @Override
    public Reply<Long> commitTrialEntry() {
        return raft.commitTrialEntry();
    }

    @Override
    public void preferSuccessors(List<String> preferred, List<String> impaired) {
        raft.preferSuccessors(preferred, impaired);
    }

    @Override
    public void repair(String reason) {
        raft.repair(reason);
    }

    @Override
    public void halt(String reason) {
        raft.halt(reason);
    }

    @Override
    public List<Member> members() {
        return raft.members();
    }

    @Override
    public Reply<Void> demoteMember(String id) {
        return raft.demoteMember(id);
    }

    @Override
    public Reply<Void> removeMember(String id) {
        return raft.removeMember(id);
    }

    @Override
    public Reply<Void> transferLeadership(String id) {
        return raft.transferLeadership(id);
    }

    @Override
    public Reply<Void> takeSnapshot() {
        return raft.takeSnapshot();
    }

    @Override
    public void configureSnapshots(Duration interval, long threshold) {
        raft.configureSnapshots(interval, threshold);
    }

    @Override
    public Duration electionTimeout() {
        return raft.electionTimeout();
    }

    @Override
    public void electionTimeout(Duration timeout) {
        raft.electionTimeout(timeout);
    }

    @Override
    public Duration heartbeatInterval() {
        return raft.heartbeatInterval();
    }

    @Override
    public RaftStats stats() {
        return raft.stats();
    }

    @Override
    public boolean hasCaughtUp() {
        return raft.hasCaughtUp();
    }

    @Override
    public long lastContactMillis() {
        return raft.lastContactMillis();
    }

    @Override
    public @Nullable QuorumRecovery recovery() {
        return raft.recovery();
    }

    @Override
    public void close() {
        raft.close();
    }
}
