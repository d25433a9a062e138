package dev.praetor.cli.command.backup;

import dev.praetor.agent.config.SnapshotAgentConfig;
import dev.praetor.base.go.GoDuration;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.catalog.HealthCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The snapshot agent's service and its TTL checks on the local agent. Not thread-safe. */
final class SnapshotAgentService {

    private static final String TTL = "30s";

    private final AgentConnection agent;
    private final SnapshotAgentConfig.Daemon settings;
    private final String id;
    private final String aliveCheck;
    private final String savingCheck;
    private boolean registered;
    private boolean savingRegistered;

    SnapshotAgentService(AgentConnection agent, SnapshotAgentConfig.Daemon settings) {
        this.agent = agent;
        this.settings = settings;
        id = settings.service() + ":" + UUID.randomUUID();
        aliveCheck = id + ":alive-ttl";
        savingCheck = id + ":snapshot-ttl";
    }

    /**
     * Updates the checks. Registers them first, and again after an error, because the agent may have lost them.
     *
     * @param statuses {@code null} on a standby, which has no check for saving
     */
    void update(@Nullable List<BackupStatus> statuses) throws ClientException {
        try {
            if (!registered) {
                register();
            }
            put("/v1/agent/check/update/" + aliveCheck, Map.of("Status", HealthCheck.PASSING));
            if (statuses != null) {
                updateSaving(statuses);
            } else if (savingRegistered) {
                savingRegistered = false;
                put("/v1/agent/check/deregister/" + savingCheck, Map.of());
            }
        } catch (ClientException failure) {
            registered = false;
            throw failure;
        }
    }

    private void register() throws ClientException {
        Map<String, String> alive = new HashMap<>(Map.of(
                "CheckID",
                aliveCheck,
                "Name",
                "Consul Snapshot Agent Alive",
                "TTL",
                TTL,
                "Status",
                HealthCheck.PASSING));
        if (!settings.deregisterAfter().isZero()) {
            alive.put("DeregisterCriticalServiceAfter", GoDuration.format(settings.deregisterAfter()));
        }
        Target target = new Target("/v1/agent/service/register").with("replace-existing-checks", "true");
        agent.client()
                .put(target, AgentConnection.json(Map.of("ID", id, "Name", settings.service(), "Check", alive)))
                .requireSuccess();
        registered = true;
        savingRegistered = false;
    }

    private void updateSaving(List<BackupStatus> statuses) throws ClientException {
        String errors = statuses.stream()
                .filter(status -> !status.lastError().isEmpty())
                .map(status -> status.destination() + ": " + status.lastError())
                .collect(Collectors.joining("\n"));
        String health = errors.isEmpty() ? HealthCheck.PASSING : HealthCheck.CRITICAL;
        if (!savingRegistered) {
            put(
                    "/v1/agent/check/register",
                    Map.of(
                            "ID",
                            savingCheck,
                            "ServiceID",
                            id,
                            "Name",
                            "Consul Snapshot Agent Saving Snapshots",
                            "TTL",
                            TTL,
                            "Status",
                            health));
            savingRegistered = true;
        }
        put("/v1/agent/check/update/" + savingCheck, Map.of("Status", health, "Output", errors));
    }

    void deregister() throws ClientException {
        put("/v1/agent/service/deregister/" + id, Map.of());
    }

    private void put(String path, Map<String, String> body) throws ClientException {
        agent.client().put(new Target(path), AgentConnection.json(body)).requireSuccess();
    }
}
