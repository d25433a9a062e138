package dev.praetor.agent;

import dev.praetor.agent.config.AgentlessConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AgentlessKeys;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.handler.agent.ClusterApi;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.AgentlessSettings;

/**
 * Applies a server's {@code agentless} settings. The leader's {@code agent_api} counts, so servers gossip it: a follower
 * without the setting can then follow the leader, and sends no request while both have it off.
 */
final class AgentlessApiModule {

    private AgentlessApiModule() {}

    static ClusterApi install(AgentContext agent, Api api) {
        if (!agent.config.node().server()) {
            return ClusterApi.off(api);
        }
        agent.lifecycle.onStart(Lifecycle.Start.SYNC, () -> configure(agent, agent.config));
        agent.lifecycle.onReload(changed -> configure(agent, changed));
        return new ClusterApi(
                api,
                () -> agent.current().settings().get(AgentlessKeys.AGENT_API) || isEnabledOnLeader(agent),
                agent.blocking);
    }

    private static void configure(AgentContext agent, RuntimeConfig config) {
        if (agent.core.ifCreated() instanceof ServerCore server) {
            AgentlessSettings settings = AgentlessConfig.of(config);
            server.node().agentless().configure(settings);
            agent.gossip.created().advertise(Agentless.TAG, settings.agentApi() ? "1" : "");
        }
    }

    /** During an election, any server may be the next leader. */
    private static boolean isEnabledOnLeader(AgentContext agent) {
        if (!(agent.core.ifCreated() instanceof ServerCore core)) {
            return false;
        }
        Leadership leadership = core.consensus().leadership();
        return !leadership.leading()
                && agent.gossip.created().servers().present().stream()
                        .filter(server ->
                                leadership.leaderId().isEmpty() || server.id().equals(leadership.leaderId()))
                        .anyMatch(server -> !server.member().tag(Agentless.TAG).isEmpty());
    }
}
