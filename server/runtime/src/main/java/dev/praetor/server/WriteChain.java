package dev.praetor.server;

import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.server.admission.CheckedConsensus;
import dev.praetor.server.admission.KeyRuleGate;
import dev.praetor.server.admission.PrefixLedger;
import dev.praetor.server.admission.StoreQuota;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.feature.FeatureSource;
import dev.praetor.server.feature.RpcFeatureSource;
import dev.praetor.server.feature.VersionGate;
import dev.praetor.server.flap.FlapDamper;
import dev.praetor.server.journal.Journal;
import dev.praetor.server.journal.StampingConsensus;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.phase.PhaseGate;
import dev.praetor.server.route.PeerCalls;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.schema.Schema;

/**
 * The layers that a command passes on its way into the Raft log. The design note of
 * {@code dev.praetor.server.admission} explains why they exist.
 *
 * @param consensus the first layer, through which all endpoints and leader tasks propose
 */
record WriteChain(
        CheckedConsensus consensus, StoreQuota quota, FlapDamper damper, PhaseGate phase, VersionGate versionGate) {

    /**
     * Puts the layers on top of a Raft node. A command passes them in this order:
     *
     * <ol>
     *   <li>{@link CheckedConsensus} delays it while a conflicting write is in flight. It is first, so that a write's
     *       precondition stays protected for as long as any later layer holds the command.
     *   <li>{@link KeyRuleGate} rejects it if it breaks a rule for a key prefix. It precedes the quota, so that a writer
     *       that retries in a full prefix claims none of the other writers' space.
     *   <li>{@link StoreQuota} rejects it if the state would grow too large. It follows the wait, so that it measures
     *       the state that the command will meet, and a waiting write claims no space.
     *   <li>{@link FlapDamper} rewrites the reports of flapping checks. It follows the quota, because it proposes the
     *       commands that end a hold, and a full store must not leave a check critical.
     *   <li>Only during a migration, the {@linkplain Relay#consensus relay's barrier} pauses writes and waits for those
     *       in flight. It follows the damper, so that it stops the damper's commands too.
     *   <li>{@link PhaseGate} rejects it while Consul serves the datacenter. It precedes the version gate, whose own
     *       commands a standby must store too.
     *   <li>{@link VersionGate} rejects it unless the cluster has its version. It follows every layer that
     *       creates commands, so that none can put a command into the log that an older server cannot apply.
     *   <li>{@link StampingConsensus} adds the time and the author. It is last, so that the time follows these waits
     *       and every command has a stamp, including the version gate's own.
     * </ol>
     */
    static WriteChain over(
            Consensus raft,
            Schema schema,
            Journal journal,
            PrefixLedger prefixes,
            ServerSettings settings,
            ServerTools tools,
            ServerExtensions extensions) {
        Relay relay = extensions.relay();
        ServerLinks links = tools.links();
        Clock clock = tools.clock();
        Consensus stamping = new StampingConsensus(raft, settings.nodeName(), clock, journal);
        VersionGate versionGate = new VersionGate(
                settings.nodeId(),
                extensions.newestVersion(),
                stamping,
                links == null ? FeatureSource.NO_PEERS : new RpcFeatureSource(new PeerCalls(raft, links)),
                new NodeNames(raft, tools.pools().lan(), settings),
                tools.leaderExecutor());
        PhaseGate phase = new PhaseGate(versionGate, relay != null);
        Consensus barrier = relay == null ? phase : relay.consensus(phase);
        FlapDamper damper = new FlapDamper(barrier, schema, clock, tools.timers(), tools.watchExecutor());
        StoreQuota quota = new StoreQuota(damper, schema, tools.pools().lan(), settings.nodeName(), clock);
        KeyRuleGate rules = new KeyRuleGate(damper, prefixes, quota, tools.syntaxExecutor());
        CheckedConsensus checked = new CheckedConsensus(damper, rules, tools.watchExecutor());
        return new WriteChain(checked, quota, damper, phase, versionGate);
    }
}
