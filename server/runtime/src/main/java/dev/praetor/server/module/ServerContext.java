package dev.praetor.server.module;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.admission.StoreQuota;
import dev.praetor.server.ca.MeshCa;
import dev.praetor.server.dispatch.GuardedCalls;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.events.EventBroadcast;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.feature.VersionGate;
import dev.praetor.server.members.AllMembers;
import dev.praetor.server.replication.Replication;
import dev.praetor.server.route.DatacenterCalls;
import dev.praetor.server.route.PeerCalls;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.watch.Watches;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The parts of a running server that all modules share. Each is thread-safe.
 *
 * @param proposals writes client requests to the Raft log
 * @param tokens resolves a token other than the caller's
 * @param guard runs a step of a method with a token's permissions, if the method chooses that token itself
 * @param datacenters sends RPCs to other datacenters
 * @param peers sends RPCs to the servers of this datacenter
 * @param replication the link to the primary datacenter
 * @param versionGate reports the cluster version; do not propose through it, which skips admission
 * @param members all agents of this datacenter, with and without gossip
 * @param events broadcasts events in the LAN pool
 * @param nodeNames resolves a Raft peer's ID to its node name
 * @param meshCa the mesh CA, which initializes on first use
 * @param proxySettings validates the settings that become Envoy configuration
 * @param quota limits the size of the state
 * @param failingEntries the entries that leader tasks keep failing on
 * @param agentlessReserved whether the node name {@code agentless} is reserved
 * @param settingStored whether the Raft log has this server's value of a cluster setting, given its name
 */
public record ServerContext(
        ServerSettings settings,
        ServerTools tools,
        Consensus consensus,
        Watches watches,
        Proposals proposals,
        TokenResolver tokens,
        GuardedCalls guard,
        DatacenterCalls datacenters,
        PeerCalls peers,
        Replication replication,
        VersionGate versionGate,
        AllMembers members,
        EventBroadcast events,
        UnaryOperator<String> nodeNames,
        MeshCa meshCa,
        ProxySettingsValidator proxySettings,
        StoreQuota quota,
        FailingEntries failingEntries,
        BooleanSupplier agentlessReserved,
        Predicate<String> settingStored) {

    /** Returns the name of the local datacenter. */
    public String datacenter() {
        return settings.datacenter();
    }

    public boolean isPrimaryDatacenter() {
        return settings.primary().isPrimary();
    }

    public Clock clock() {
        return tools.clock();
    }

    public Timers timers() {
        return tools.timers();
    }

    public Pools pools() {
        return tools.pools();
    }
}
