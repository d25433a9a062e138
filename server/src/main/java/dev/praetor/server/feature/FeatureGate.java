package dev.praetor.server.feature;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.reply.SerialOperations;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.feature.SupportedFeatures;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.system.SystemStateModule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a feature's commands out of the Raft log until every server supports it, and from then on keeps servers that
 * do not support it out of the Raft configuration. Thread-safe.
 *
 * <p>Before a feature's first command, the leader runs a <em>survey</em>, which asks every server for its features. If
 * all of them confirm the feature, it commits a record of the <em>first use</em>. Three rules prevent races:
 *
 * <ul>
 *   <li>The leader records a first use or adds a server, but never both at once. So a joining server is either
 *       surveyed or checked against the record.
 *   <li>The record is proposed in the term in which the survey started, so no other leader can have added a server.
 *   <li>A leader has applied all earlier entries before it adds a server, so it sees the records of other leaders.
 * </ul>
 *
 * <p>A command that waits for the first use of its feature can be overtaken by later commands.
 */
public final class FeatureGate extends ForwardingConsensus {

    /** The features that an upgrade alone leaves off, oldest first. */
    public static final List<Feature> UPGRADE_FEATURES = List.of(
            Feature.RECEIPTS,
            Feature.RECEIPT_RESULTS,
            Feature.CANARIES,
            Feature.CHAIN_RULES,
            Feature.KEY_INDEXES,
            Feature.TRIAL_HISTORY);

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** How long gated RPC methods may reuse a survey. A first use always needs a new one. */
    private static final Duration SURVEY_TTL = Duration.ofSeconds(2);

    private final String self;
    private final Set<String> supported;
    private final Consensus raft;
    private final FeatureSource peers;
    private final UnaryOperator<String> nodeNames;
    private final BooleanSupplier primary;
    private final Clock clock;
    private final Surveyor surveyor;
    private final SerialOperations exclusive;

    /**
     * @param self this server's node ID
     * @param supported the gated features that this server supports
     * @param raft the Raft node; all other code must propose commands and add servers through this gate
     * @param nodeNames resolves node IDs to names for messages
     * @param primary whether this is the primary datacenter
     * @param executor runs one task at a time
     */
    public FeatureGate(
            String self,
            Set<Feature> supported,
            Consensus raft,
            FeatureSource peers,
            UnaryOperator<String> nodeNames,
            BooleanSupplier primary,
            Clock clock,
            Executor executor) {
        super(raft);
        this.self = self;
        this.supported = supported.stream().map(Feature::name).collect(Collectors.toUnmodifiableSet());
        this.raft = raft;
        this.peers = peers;
        this.nodeNames = nodeNames;
        this.primary = primary;
        this.clock = clock;
        this.surveyor = new Surveyor(this::servers, this::fetch, clock, executor);
        this.exclusive = new SerialOperations(executor);
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        ChainRulesUse chainRules = ChainRulesUse.of(command, raft.snapshot(), primary);
        if (!chainRules.error().isEmpty()) {
            return Reply.of(new Submission.NotAccepted(chainRules.error()));
        }
        Feature feature = nextFeature(command);
        if (chainRules.isNeeded() && isOpen(feature)) {
            feature = Feature.CHAIN_RULES;
        }
        if (isOpen(feature)) {
            return raft.apply(command, expectedTerm);
        }
        // As with any proposal, canceling the reply does not withdraw the command.
        PendingReply<Submission> reply = new PendingReply<>();
        open(feature, expectedTerm).whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                reply.succeed(new Submission.NotAccepted(ErrorCode.of(cause), String.valueOf(cause.getMessage())));
            } else {
                Reply.defer(() -> apply(command, expectedTerm)).whenDone(reply::complete);
            }
        });
        return reply;
    }

    /** Returns a feature that the command needs, preferring one that is not open yet. */
    private Feature nextFeature(Command command) {
        if (!isOpen(command.feature())) {
            return command.feature();
        }
        if (!isOpen(command.type().feature())) {
            return command.type().feature();
        }
        return IdCaseUse.isNeeded(command.request(), raft.snapshot()) ? Feature.ID_CASE : Feature.BASELINE;
    }

    /** Returns this server's own features. */
    public SupportedFeatures supported() {
        return new SupportedFeatures(self, supported.stream().sorted().toList());
    }

    /** Returns the sorted names of the features that are in use or that every server supports. */
    public Reply<List<String>> list() {
        NavigableSet<String> used = UsedFeatures.names(raft.snapshot());
        if (used.containsAll(supported)) {
            return Reply.of(List.copyOf(used));
        }
        return surveyor.survey().map(survey -> {
            NavigableSet<String> names = UsedFeatures.names(raft.snapshot());
            supported.stream().filter(survey::lists).forEach(names::add);
            return List.copyOf(names);
        });
    }

    /**
     * Checks that {@link #list} includes a feature. This is not a first use, so a downgrade remains possible.
     *
     * @return fails with an {@link RpcException} that names the servers that lack the feature
     */
    public Reply<Void> require(Feature feature) {
        if (isOpen(feature) || isRecentlyListed(feature)) {
            return Reply.done();
        }
        return survey(feature, Survey::lists);
    }

    /**
     * Returns the sorted names of the features in use that a server lacks. Sends no request if none is in use.
     *
     * @return fails if the server does not respond
     */
    public Reply<List<String>> missingFeatures(String id) {
        if (UsedFeatures.names(raft.snapshot()).isEmpty()) {
            return Reply.of(List.of());
        }
        return fetch(id)
                .map(features -> UsedFeatures.names(raft.snapshot()).stream()
                        .filter(name -> !features.contains(name))
                        .toList());
    }

    /**
     * Returns whether every server that responds supports a feature. For work that writes no gated command and must
     * continue while a server is down.
     */
    public Reply<Boolean> isSupportedByLiveServers(Feature feature) {
        return isOpen(feature)
                ? Reply.of(true)
                : surveyor.survey()
                        .map(survey -> survey.reports().values().stream()
                                .allMatch(report ->
                                        !report.responded() || report.features().contains(feature.name())));
    }

    /** Returns whether a feature needs no further checks. Once true, this stays true. */
    public boolean isOpen(Feature feature) {
        return !feature.isGated() || UsedFeatures.contains(raft.snapshot(), feature);
    }

    /** Returns whether all {@link #UPGRADE_FEATURES} are in use. */
    public boolean isUpgradeFinished() {
        return UPGRADE_FEATURES.stream().allMatch(this::isOpen);
    }

    /** Records the first use of each feature in turn, and stops at the first failure. */
    public Reply<Void> useAll(List<Feature> features) {
        Reply<Void> result = Reply.done();
        for (Feature feature : features) {
            result = result.then(_ -> use(feature));
        }
        return result;
    }

    /** Records a feature's first use ahead of its first command, which then needs no response from every server. */
    public Reply<Void> use(Feature feature) {
        return isOpen(feature) ? Reply.done() : open(feature, Consensus.ANY_TERM);
    }

    /**
     * Records the first use of a feature if every server confirms that it supports it.
     *
     * @param expectedTerm as for {@link Consensus#apply}
     */
    private Reply<Void> open(Feature feature, long expectedTerm) {
        // Concurrent writes share this first survey, so those that are rejected do not queue up for a survey each.
        return survey(feature, Survey::confirms)
                .then(_ -> exclusive.submit(() -> confirmAndRecord(feature, expectedTerm)));
    }

    /** Adds or promotes a server, or fails with {@link MissingFeaturesException}. */
    @Override
    public Reply<Void> addMember(Member member) {
        return exclusive.submit(() -> {
            if (!raft.leadership().leading()) {
                return notLeader();
            }
            return missingFeatures(member.id())
                    .then(missing -> missing.isEmpty()
                            ? raft.addMember(member)
                            : Reply.failed(new MissingFeaturesException(missing)));
        });
    }

    private Reply<Void> confirmAndRecord(Feature feature, long expectedTerm) {
        if (isOpen(feature)) {
            return Reply.done();
        }
        Leadership leadership = raft.leadership();
        if (!leadership.leading() || (expectedTerm != Consensus.ANY_TERM && expectedTerm != leadership.term())) {
            return notLeader();
        }
        return survey(feature, Survey::confirms).then(_ -> record(feature, leadership.term()));
    }

    /** Asks the servers for their features, and fails unless the result passes the test or the feature is in use. */
    private Reply<Void> survey(Feature feature, BiPredicate<Survey, String> test) {
        return surveyor.survey()
                .then(survey -> test.test(survey, feature.name()) || isOpen(feature)
                        ? Reply.done()
                        : Reply.failed(
                                new RpcException(ErrorCode.FEATURE_UNAVAILABLE, survey.error(feature, nodeNames))));
    }

    private Reply<Void> record(Feature feature, long term) {
        Command command = new Command(SystemStateModule.SYSTEM_METADATA, UsedFeatures.firstUse(feature));
        return raft.apply(command, term).then(submission -> {
            Outcome<Submission> outcome = new Outcome.Success<>(submission);
            String error = Submission.error(outcome);
            if (!error.isEmpty()) {
                return Reply.failed(new RpcException(Submission.code(outcome), error));
            }
            LOG.atInfo()
                    .addKeyValue("feature", feature.name())
                    .log("first use of a feature; servers can no longer be downgraded to a release without it");
            return Reply.done();
        });
    }

    private boolean isRecentlyListed(Feature feature) {
        Survey survey = surveyor.latest();
        return survey != null
                && survey.lists(feature.name())
                && clock.nanoTime() - survey.startedNanos() < SURVEY_TTL.toNanos()
                && survey.reports().keySet().equals(servers());
    }

    /** Returns the node IDs of this server and of all voters and non-voters. */
    private Set<String> servers() {
        Set<String> ids = new HashSet<>();
        ids.add(self);
        raft.members().forEach(member -> ids.add(member.id()));
        return ids;
    }

    private Reply<Set<String>> fetch(String id) {
        return id.equals(self) ? Reply.of(supported) : peers.fetch(id);
    }

    private static Reply<Void> notLeader() {
        return Reply.failed(new NotLeaderException("node is not the leader"));
    }
}
