package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.agent.config.key.Scope;
import dev.praetor.agent.config.key.TlsKeys;
import dev.praetor.base.Digests;
import dev.praetor.model.settings.SettingChange;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsReport;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Formats the settings that must be the same on all servers, so that equal settings have equal text. Pure. */
public final class ComparedSettings {

    private static final int MAX_LENGTH = 120;

    private ComparedSettings() {}

    /** Returns the values of {@link Scope#AGREE} and {@link Scope#CLUSTER} by setting name, without secrets. */
    public static Map<String, String> of(RuntimeConfig config) {
        Map<String, String> values = new TreeMap<>();
        for (Scope scope : List.of(Scope.AGREE, Scope.CLUSTER)) {
            AllKeys.withScope(scope).forEach(key -> values.put(key.name(), show(config, key)));
        }
        return values;
    }

    /**
     * Describes a server.
     *
     * @param started its configuration at startup, which applies to the settings that need a restart
     * @param own its current configuration
     * @param cluster the cluster's values
     */
    public static SettingsReport report(
            RuntimeConfig started, RuntimeConfig own, Map<String, String> cluster, boolean agentlessSuspended) {
        ClusterValues.Inherited inherited = ClusterValues.inherit(own, cluster);
        Map<String, String> effective = of(inherited.config());
        for (Key<?> key : AllKeys.withScope(Scope.AGREE)) {
            if (!key.reloadable()) {
                effective.put(key.name(), show(started, key));
            }
        }
        List<String> names = new SettingsFile("", ClusterValues.of(own.settings())).overriddenBy(cluster);
        Map<String, String> overridden = new TreeMap<>();
        for (Key<?> key : AllKeys.withScope(Scope.CLUSTER)) {
            if (names.contains(key.name())) {
                overridden.put(key.name(), show(own, key));
            }
        }
        return new SettingsReport(
                effective, overridden, List.copyOf(inherited.rejected().keySet()), agentlessSuspended);
    }

    /** Describes the differences between two versions of the cluster's values, sorted by name and without secrets. */
    public static List<SettingChange> changes(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .map(name -> new SettingChange(name, showStored(before, name), showStored(after, name)))
                .toList();
    }

    private static String showStored(Map<String, String> values, String name) {
        String json = values.get(name);
        if (json == null) {
            return "";
        }
        return ClusterValues.isExported(name) ? shorten(json) : Secrets.HIDDEN;
    }

    private static String show(RuntimeConfig config, Key<?> key) {
        return key.isSecret() ? Secrets.HIDDEN : text(resolved(config, key));
    }

    static String text(Object value) {
        return shorten(ClusterValues.json(value instanceof String string ? Secrets.hide(string) : value));
    }

    /** A long value is cut short and gets a digest, so that a difference in the omitted part shows. */
    private static String shorten(String text) {
        if (text.length() <= MAX_LENGTH) {
            return text;
        }
        byte[] digest = Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        return text.substring(0, MAX_LENGTH / 2) + "... (digest "
                + HexFormat.of().formatHex(digest, 0, 6) + ")";
    }

    static String domain(String configured) {
        return configured.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }

    /** Resolves the settings whose default depends on another, or that have several spellings. */
    private static Object resolved(RuntimeConfig config, Key<?> key) {
        Settings settings = config.settings();
        if (key.equals(NodeKeys.DATACENTER)) {
            return config.node().datacenter();
        }
        if (key.equals(NodeKeys.PRIMARY_DATACENTER)) {
            return config.node().primaryDatacenter();
        }
        if (key.equals(DnsKeys.DOMAIN)) {
            return domain(config.get(DnsKeys.DOMAIN));
        }
        if (key.equals(MeshKeys.DEFAULT_INTENTION_POLICY)) {
            return config.intentionDefault().action();
        }
        if (key.equals(MeshKeys.ENABLED)) {
            return ConnectConfig.isEnabled(settings);
        }
        TlsConfig.Listener rpc = config.tls().internalRpc();
        if (key.equals(TlsKeys.INTERNAL_RPC.verifyIncoming)) {
            return rpc.verifyIncoming();
        }
        if (key.equals(TlsKeys.INTERNAL_RPC.verifyOutgoing)) {
            return rpc.verifyOutgoing();
        }
        if (key.equals(TlsKeys.INTERNAL_RPC.verifyServerHostname)) {
            return rpc.verifyServerHostname();
        }
        return settings.get(key);
    }
}
