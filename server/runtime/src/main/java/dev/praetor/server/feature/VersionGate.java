package dev.praetor.server.feature;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.reply.SerialOperations;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.feature.FeatureErrors;
import dev.praetor.model.feature.SupportedFeatures;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.operator.AutopilotTable;
import dev.praetor.state.system.SystemStateModule;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps commands above the cluster's version out of the Raft log, and servers below it out of the Raft configuration.
 * The package's design note has the rules. Thread-safe.
 */
public final class VersionGate extends ForwardingConsensus {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final String self;
    private final ClusterVersion newest;
    private final Consensus raft;
    private final FeatureSource peers;
    private final UnaryOperator<String> nodeNames;
    private final SerialOperations exclusive;

    /** The highest version seen in the state. It spares most callers another look. */
    private volatile ClusterVersion seen = ClusterVersion.SHARED;

    /** Whether the state has all names of its version. Until then, commands wait. */
    private volatile boolean complete;

    /**
     * @param self this server's node ID
     * @param newest the newest version that this server supports
     * @param raft the Raft node; all other code must propose commands and add servers through this gate
     * @param nodeNames resolves node IDs to names for messages
     * @param executor runs one task at a time
     */
    public VersionGate(
            String self,
            ClusterVersion newest,
            Consensus raft,
            FeatureSource peers,
            UnaryOperator<String> nodeNames,
            Executor executor) {
        super(raft);
        this.self = self;
        this.newest = newest;
        this.raft = raft;
        this.peers = peers;
        this.nodeNames = nodeNames;
        this.exclusive = new SerialOperations(executor);
    }

    /** Returns the cluster's version. On a new leader, that is the one that it is about to store. */
    public ClusterVersion version() {
        StateSnapshot state = raft.snapshot();
        ClusterVersion stored = UsedFeatures.version(state);
        seen = stored;
        return !stored.includes(newest) && raft.leadership().leading() && isNew(state) ? newest : stored;
    }

    /** Every earlier leader has stored autopilot's settings or a migration phase, or has registered the servers. */
    private static boolean isNew(StateSnapshot state) {
        return state.floor() == 0
                && AutopilotTable.read(state) == null
                && MigrationStateModule.read(state) == null
                && state.table(CatalogTables.SERVICES).rows().size() == 0;
    }

    /** Returns whether the cluster has at least this version. */
    public boolean has(ClusterVersion needed) {
        return seen.includes(needed) || version().includes(needed);
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        if (complete) {
            return applyIfAllowed(command, expectedTerm);
        }
        // Later commands can overtake this one. As with any proposal, canceling the reply does not withdraw it.
        PendingReply<Submission> reply = new PendingReply<>();
        complete().whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>) {
                // Only a change of the leader or a shutdown makes these entries fail.
                reply.succeed(Submission.NotAccepted.NOT_LEADER);
            } else {
                Reply.defer(() -> applyIfAllowed(command, expectedTerm)).whenDone(reply::complete);
            }
        });
        return reply;
    }

    private Reply<Submission> applyIfAllowed(Command command, long expectedTerm) {
        ClusterVersion needed = command.type().version();
        return has(needed)
                ? raft.apply(command, expectedTerm)
                : Reply.of(new Submission.NotAccepted(
                        ErrorCode.FEATURE_UNAVAILABLE,
                        FeatureErrors.unfinished(command.type().name(), needed, version())));
    }

    /** Stores the missing names of the cluster's current version, on the leader. It needs only a quorum. */
    public Reply<Void> complete() {
        return asLeader(term -> store(version(), term));
    }

    /**
     * Raises the version to the newest, on the leader.
     *
     * @return false if the cluster already had it. Otherwise fails unless every server confirms that it supports it
     */
    public Reply<Boolean> raise() {
        return asLeader(term -> has(newest)
                ? store(newest, term).map(_ -> false)
                : requireSupport().then(_ -> store(newest, term)).map(_ -> true));
    }

    /** Adds or promotes a server, or fails with {@link MissingFeaturesException}. */
    @Override
    public Reply<Void> addMember(Member member) {
        return asLeader(_ -> missingFeatures(member.id())
                .then(missing -> missing.isEmpty()
                        ? raft.addMember(member)
                        : Reply.failed(new MissingFeaturesException(missing))));
    }

    /** Runs one operation at a time, with the term in which it starts. */
    private <T> Reply<T> asLeader(LongFunction<Reply<T>> operation) {
        return exclusive.submit(() -> {
            Leadership leadership = raft.leadership();
            return leadership.leading()
                    ? operation.apply(leadership.term())
                    : Reply.failed(new NotLeaderException("node is not the leader"));
        });
    }

    /**
     * Returns the sorted names of the cluster's version that a server lacks.
     *
     * @return fails if the server does not respond
     */
    public Reply<List<String>> missingFeatures(String id) {
        return missing(id, version());
    }

    private Reply<List<String>> missing(String id, ClusterVersion version) {
        Reply<Set<String>> supported = id.equals(self) ? Reply.of(Set.copyOf(newest.names())) : peers.fetch(id);
        return supported.map(names -> version.names().stream()
                .filter(name -> !names.contains(name))
                .sorted()
                .toList());
    }

    /** Asks all servers at once whether they support the newest version, and names those that prevent it. */
    private Reply<Void> requireSupport() {
        Reply<List<String>> all = Reply.of(List.of());
        for (Member member : raft.members()) {
            String name = nodeNames.apply(member.id());
            Reply<Stream<String>> own = missing(member.id(), newest)
                    .map(names -> names.isEmpty() ? Stream.<String>of() : Stream.of("an upgrade of " + name))
                    .otherwise(_ -> Reply.of(Stream.of("a response from " + name + " (start or remove it)")));
            all = all.then(earlier -> own.map(
                    needs -> Stream.concat(earlier.stream(), needs).sorted().toList()));
        }
        return all.then(needs -> needs.isEmpty()
                ? Reply.done()
                : Reply.failed(new RpcException(
                        ErrorCode.FEATURE_UNAVAILABLE,
                        FeatureErrors.UNAVAILABLE + "cluster version " + newest.number() + " requires "
                                + String.join(" and ", needs))));
    }

    /** Proposes the missing names together, so that they share a disk sync. */
    private Reply<Void> store(ClusterVersion version, long term) {
        Set<String> present = UsedFeatures.names(raft.snapshot());
        List<String> absent =
                version.names().stream().filter(name -> !present.contains(name)).toList();
        Reply<Void> all = Reply.done();
        for (String name : absent) {
            Command command = new Command(SystemStateModule.SYSTEM_METADATA, UsedFeatures.store(new Feature(name)));
            Reply<Submission> proposed = raft.apply(command, term);
            all = all.then(_ -> proposed.then(VersionGate::requireApplied));
        }
        return all.then(_ -> {
            complete = true;
            if (!absent.isEmpty()) {
                LOG.atInfo().addKeyValue("version", version.number()).log("stored the cluster version");
            }
            return Reply.done();
        });
    }

    private static Reply<Void> requireApplied(Submission submission) {
        Outcome<Submission> outcome = new Outcome.Success<>(submission);
        String error = Submission.error(outcome);
        return error.isEmpty() ? Reply.done() : Reply.failed(new RpcException(Submission.code(outcome), error));
    }

    /** Returns this server's own features. */
    public SupportedFeatures supported() {
        return new SupportedFeatures(self, newest.names().stream().sorted().toList());
    }
}
