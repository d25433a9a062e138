package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.intention.IntentionDefault;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.protocol.settings.QueryTimes;
import java.util.List;

/**
 * The agent's validated configuration. Immutable.
 *
 * <p>A component reads its settings with {@link #get}. The other members hold the few values that are derived from
 * several settings or from the machine, such as the node name and the expanded address templates. The keys behind those
 * values return them as written, so use the member instead.
 *
 * @param bootstrapEntries the config entries that the leader creates if they are missing
 * @param warnings warnings to log, in order
 * @param unimplemented one message for each setting that is set but not implemented
 */
public record RuntimeConfig(
        NodeConfig node,
        NetworkConfig network,
        RemoteAddresses remote,
        UiConfig ui,
        TlsConfig tls,
        List<ConfigEntry> bootstrapEntries,
        RequestLimits requestLimits,
        AutoReload autoReload,
        Settings settings,
        List<String> warnings,
        List<String> unimplemented) {

    /** Returns a setting's configured value, or else its declared default. */
    public <T> T get(Key<T> key) {
        return settings.get(key);
    }

    /** Returns whether {@code acl.default_policy} allows the operations that no rule matches. */
    public boolean allowsByDefault() {
        return get(AclKeys.DEFAULT_POLICY).equals("allow");
    }

    /** Returns the decision for connections that match no intention. */
    public IntentionDefault intentionDefault() {
        return IntentionDefault.of(get(MeshKeys.DEFAULT_INTENTION_POLICY), allowsByDefault());
    }

    /**
     * Returns whether the mesh denies by default only because of an {@code acl} block that is disabled, which the
     * operator may not expect. A client agent serves proxies whatever its own {@code connect.enabled} is.
     */
    public boolean deniesMeshWithoutAcls() {
        return !intentionDefault().allow()
                && get(MeshKeys.DEFAULT_INTENTION_POLICY).isEmpty()
                && !get(AclKeys.ENABLED)
                && (!node.server() || ConnectConfig.isEnabled(settings));
    }

    /** Returns the settings for resolving tokens on remote servers. */
    public RemoteSettings remoteAcls() {
        return new RemoteSettings(
                allowsByDefault(),
                get(AclKeys.DOWN_POLICY),
                new AclTtls(get(AclKeys.TOKEN_TTL), get(AclKeys.POLICY_TTL), get(AclKeys.ROLE_TTL)));
    }

    /** Returns the wait times of blocking queries. */
    public QueryTimes queryTimes() {
        return new QueryTimes(get(HttpKeys.DEFAULT_QUERY_TIME), get(HttpKeys.MAX_QUERY_TIME));
    }

    /** Returns a copy with another HTTP port. Unlike in a config file, 0 selects a free port. */
    public RuntimeConfig withHttpPort(int port) {
        return with(network.withHttpPort(port), settings);
    }

    /** Returns a copy with other settings. The derived values stay as they are. */
    RuntimeConfig withSettings(Settings changed) {
        return with(network, changed);
    }

    private RuntimeConfig with(NetworkConfig network, Settings settings) {
        return new RuntimeConfig(
                node,
                network,
                remote,
                ui,
                tls,
                bootstrapEntries,
                requestLimits,
                autoReload,
                settings,
                warnings,
                unimplemented);
    }
}
