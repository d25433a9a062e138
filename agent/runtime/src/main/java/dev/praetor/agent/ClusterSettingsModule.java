package dev.praetor.agent;

import dev.praetor.agent.config.AgentlessConfig;
import dev.praetor.agent.config.CleanupConfig;
import dev.praetor.agent.config.ClusterValues;
import dev.praetor.agent.config.ComparedSettings;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.HeartbeatConfig;
import dev.praetor.agent.config.KeyRuleConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.SnapshotAgentConfig;
import dev.praetor.agent.config.key.AgentlessKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.file.DurableFile;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.protocol.settings.LocalSettings;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the settings that the cluster owns to a server's features. One instance per version of the configuration.
 *
 * @param own the server's files
 */
record ClusterSettingsModule(
        AgentContext agent, ServerNode node, RuntimeConfig own, BackupConfig backups, String installation)
        implements LocalSettings {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final String INSTALLATION_FILE = "installation-id";

    static void install(AgentContext agent) {
        agent.lifecycle.onValidatedReload(changed -> {
            try {
                return agent.core.ifCreated() instanceof ServerCore server
                        ? prepare(agent, server.node(), changed)
                        : () -> {};
            } catch (ConfigException invalidEnvironment) {
                throw new StartException(invalidEnvironment.text());
            }
        });
    }

    /**
     * Returns the action that gives a server its configuration.
     *
     * @throws ConfigException if the environment does not suit the snapshot schedule
     */
    static Runnable prepare(AgentContext agent, ServerNode node, RuntimeConfig config) throws ConfigException {
        BackupConfig backups = SnapshotAgentConfig.embedded(config.settings(), System.getenv());
        String installation = installation(agent.config);
        return () -> {
            node.history().journal().exclude(config.settings().get(ServerKeys.HISTORY_EXCLUDE_PREFIXES));
            node.clusterSettings().configure(new ClusterSettingsModule(agent, node, config, backups, installation));
        };
    }

    /** If the ID cannot be saved, the cluster takes this server for a new one, whose files change no stored value. */
    private static String installation(RuntimeConfig config) {
        Path directory = config.node().devMode() ? null : config.node().dataDirectory();
        if (directory == null) {
            return "";
        }
        Path file = directory.resolve(INSTALLATION_FILE);
        try {
            if (!Files.exists(file)) {
                DurableFile.replace(file, UUID.randomUUID().toString());
            }
            return Files.readString(file);
        } catch (IOException failure) {
            LOG.atWarn()
                    .addKeyValue("path", file)
                    .addKeyValue("error", failure.getMessage())
                    .log("Cannot save the installation ID, so this server's edits will not change the cluster's"
                            + " settings");
            return UUID.randomUUID().toString();
        }
    }

    @Override
    public Map<String, String> file() {
        return ClusterValues.of(own.settings());
    }

    @Override
    public boolean isExported(String name) {
        return ClusterValues.isExported(name);
    }

    @Override
    public void apply(Map<String, String> values) {
        ClusterValues.Inherited inherited = ClusterValues.inherit(own, values);
        inherited
                .rejected()
                .forEach((name, error) -> LOG.atError()
                        .addKeyValue("setting", name)
                        .addKeyValue("error", error)
                        .log("Cannot use a setting of the cluster"));
        RuntimeConfig config = inherited.config();
        agent.inherit(config);
        node.agentless().configure(AgentlessConfig.of(config), config.settings().has(AgentlessKeys.AGENT_API));
        node.heartbeats().configure(HeartbeatConfig.timings(config.settings()));
        node.heartbeats().members().setReconnectTimeout(agent.config.get(GossipKeys.RECONNECT_TIMEOUT));
        node.cleanup().configure(CleanupConfig.of(config.settings()));
        node.configureKeyRules(KeyRuleConfig.of(config.settings()));
        node.backups().configure(backups, values.getOrDefault(ServerKeys.SNAPSHOT_AGENT.name(), ""));
    }

    @Override
    public SettingsReport report(Map<String, String> values) {
        return ComparedSettings.report(
                agent.config, own, values, node.agentless().settings().suspended());
    }
}
