package dev.praetor.agent;

import dev.praetor.agent.config.key.AgentlessKeys;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.handler.agent.ClusterApi;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.agentless.Agentless;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a server sends agent API requests to the leader. It does so if {@code agentless.agent_api} is on, in
 * the cluster's settings or on the leader, which gossips it for the followers that lag.
 *
 * <p>A starting server knows neither, and a registration that became local by mistake would stay local. Until it finds
 * the leader, it therefore relies on a file with the last value that it saw. A server from {@code init} or {@code join}
 * that has no such file yet waits for the leader. Other servers cannot, because Consul accepts registrations without one.
 *
 * <p>Thread-safe. This object's lock orders the announcements.
 */
final class AgentlessApiModule {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final String FILE = "agentless-api";

    private final AgentContext agent;
    private final @Nullable Path file;
    private volatile boolean remembered;
    private volatile boolean foundLeader;

    private AgentlessApiModule(AgentContext agent) {
        this.agent = agent;
        Path directory =
                agent.config.node().devMode() ? null : agent.config.node().dataDirectory();
        file = directory == null ? null : directory.resolve(FILE);
        remembered = file != null && read(file, CredentialFiles.of(agent.config) != null);
    }

    static ClusterApi install(AgentContext agent, Api api) {
        if (!agent.config.node().server()) {
            return ClusterApi.off(api);
        }
        AgentlessApiModule module = new AgentlessApiModule(agent);
        agent.lifecycle.onStart(Lifecycle.Start.SYNC, module::start);
        return new ClusterApi(api, module::isEnabled, agent.blocking);
    }

    private static boolean read(Path file, boolean fallback) {
        try {
            return Boolean.parseBoolean(Files.readString(file));
        } catch (IOException missing) {
            return fallback;
        }
    }

    private void start() {
        if (agent.core.ifCreated() instanceof ServerCore core) {
            Runnable announce = () -> agent.blocking.execute(() -> announce(core));
            core.node().agentless().onSettings(announce);
            core.consensus().onLeadership(_ -> announce.run());
            announce(core);
        }
    }

    private synchronized void announce(ServerCore core) {
        boolean enabled = core.node().agentless().settings().agentApi();
        agent.gossip.created().advertise(Agentless.TAG, enabled ? "1" : "");
        if (file == null || !hasFoundLeader(core)) {
            return;
        }
        boolean current = enabled || isEnabledOnLeader(core);
        if (current != remembered) {
            try {
                DurableFile.replace(file, Boolean.toString(current));
                remembered = current;
            } catch (IOException failure) {
                LOG.atWarn()
                        .addKeyValue("path", file)
                        .addKeyValue("error", failure.getMessage())
                        .log("Failed to save whether agentless.agent_api is on");
            }
        }
    }

    private boolean isEnabled() {
        if (!(agent.core.ifCreated() instanceof ServerCore core)) {
            return remembered || agent.current().settings().get(AgentlessKeys.AGENT_API);
        }
        return core.node().agentless().settings().agentApi()
                || isEnabledOnLeader(core)
                || (remembered && !hasFoundLeader(core));
    }

    private boolean hasFoundLeader(ServerCore core) {
        if (!foundLeader) {
            Leadership leadership = core.consensus().leadership();
            if (leadership.leading()
                    || agent.gossip.created().servers().present().stream()
                            .anyMatch(server -> server.id().equals(leadership.leaderId()))) {
                foundLeader = true;
            }
        }
        return foundLeader;
    }

    /** During an election, any server may be the next leader. */
    private boolean isEnabledOnLeader(ServerCore core) {
        Leadership leadership = core.consensus().leadership();
        return !leadership.leading()
                && agent.gossip.created().servers().present().stream()
                        .filter(server ->
                                leadership.leaderId().isEmpty() || server.id().equals(leadership.leaderId()))
                        .anyMatch(server -> !server.member().tag(Agentless.TAG).isEmpty());
    }
}
