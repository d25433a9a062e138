package dev.praetor.server.heartbeat;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.members.AllMembers;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.route.PeerCalls;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Client agents without gossip. Thread-safe once registered. */
public final class HeartbeatModule implements ServerModule {

    private final AllMembers members;
    private final HeartbeatReceiver receiver;
    private final VerifiedAgents verified = new VerifiedAgents();

    private volatile HeartbeatTimings timings = HeartbeatTimings.DEFAULT;
    private volatile @Nullable LivenessTask task;

    public HeartbeatModule(String datacenter, ServerTools tools) {
        members = new AllMembers(
                datacenter, tools.pools().lan(), tools.expiry(), (name, prune) -> task().forceLeave(name, prune));
        receiver =
                new HeartbeatReceiver(members, tools.clock(), UUID.randomUUID().getMostSignificantBits());
    }

    /** Returns the agents of this datacenter, with and without gossip. */
    public AllMembers members() {
        return members;
    }

    /** Applies the cluster's {@code heartbeat_timeout}. */
    public void configure(HeartbeatTimings changed) {
        timings = changed;
    }

    /** Returns the number of agents that send their heartbeats to this server. */
    public int attachedAgents() {
        return receiver.size();
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add(
                "heartbeats",
                (state, changes) -> {
                    members.committed(state, changes);
                    changes.forEach(
                            HeartbeatStateModule.AGENTS,
                            change -> rowChanged(change.row().details()));
                },
                state -> {
                    members.replaced(state);
                    verified.retain(this::isAlive);
                });
    }

    private boolean isAlive(String name) {
        HeartbeatAgent row = members.row(name);
        return row != null && row.status() == HeartbeatAgent.ALIVE;
    }

    private void rowChanged(AgentDetails agent) {
        if (!members.isAlive(agent)) {
            verified.remove(agent.name());
        }
        receiver.rowChanged(agent.name());
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        AgentRules rules =
                new AgentRules(context.datacenter(), context.consensus(), members, context.agentlessReserved());
        task = registry.leaderTask("heartbeats", executor -> new LivenessTask(context, rules, () -> timings, executor));
        PeerCalls peers = context.peers();
        ReportCalls calls = new ReportCalls(context, task(), peers);
        LanServers servers = followPool(context);
        HeartbeatReporter reporter = new HeartbeatReporter(
                context,
                receiver,
                servers,
                () -> timings,
                calls::send,
                SerialExecutor.draining("heartbeats", context.tools().watchExecutor()));
        registry.method(
                HeartbeatMethods.HEARTBEAT,
                new HeartbeatEndpoint(
                        new HeartbeatTokens(context, verified, () -> timings),
                        rules,
                        new ProcessAdmission(context, receiver, reporter, servers, peers, () -> timings)));
        registry.method(
                HeartbeatMethods.FIND_RIVAL,
                (query, _) -> receiver.findRival(query).map(Responses::unshared));
        registry.method(
                HeartbeatMethods.REPORT, (reports, _) -> calls.receive(reports).map(Responses::unshared));
        registry.method(
                HeartbeatMethods.CONFIRM, (session, _) -> Reply.of(Responses.unshared(reporter.confirms(session))));
        new MemberEndpoints(context).register(registry);
        registry.beforeRaftStops(reporter::close);
    }

    private LanServers followPool(ServerContext context) {
        PoolHub events = context.pools().lanEvents();
        LanServers servers =
                new LanServers(context.datacenter(), context.pools().lan()::members);
        events.add(servers);
        servers.refresh();
        events.add(members);
        events.add(new PoolListener() {
            @Override
            public void member(MemberEvent event) {
                task().recheck(event.member().name());
            }

            @Override
            public void event(UserEvent event) {
                receiver.relay(event);
            }
        });
        return servers;
    }

    private LivenessTask task() {
        return Objects.requireNonNull(task);
    }
}
