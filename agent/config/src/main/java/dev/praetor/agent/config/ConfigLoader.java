package dev.praetor.agent.config;

import dev.praetor.agent.config.key.IgnoredKeys;
import dev.praetor.agent.config.key.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads all configuration sources, merges them in order and validates the result (config.md sections 1 and 10). Not
 * thread-safe.
 */
public final class ConfigLoader {

    private final KeyTable table = KeyTable.load();
    private final ConfigSources sources;
    private final HostAddresses host;
    private final List<String> warnings;

    private ConfigLoader(ConfigSources sources, HostAddresses host) {
        this.sources = sources;
        this.host = host;
        this.warnings = new ArrayList<>(sources.warnings());
    }

    /**
     * Loads the configuration.
     *
     * @param host the machine's addresses, for address detection
     * @throws ConfigException for the first error
     */
    public static RuntimeConfig load(ConfigSources sources, HostAddresses host) throws ConfigException {
        return load(sources, host, null);
    }

    /**
     * Loads the configuration on top of the settings from {@code auto_config}.
     *
     * @param defaults a JSON configuration file that every other source overrides
     */
    public static RuntimeConfig load(ConfigSources sources, HostAddresses host, byte @Nullable [] defaults)
            throws ConfigException {
        return load(sources, host, defaults, PreviousIdentity.NONE);
    }

    /** Loads the configuration of an agent that may have run before. */
    public static RuntimeConfig load(
            ConfigSources sources, HostAddresses host, byte @Nullable [] defaults, PreviousIdentity previous)
            throws ConfigException {
        return new ConfigLoader(sources, host).run(defaults, previous);
    }

    private RuntimeConfig run(byte @Nullable [] defaults, PreviousIdentity previous) throws ConfigException {
        if (!sources.format().isEmpty()
                && !sources.format().equals("hcl")
                && !sources.format().equals("json")) {
            throw new ConfigException("config: -config-format must be either 'hcl' or 'json'");
        }
        SourceFiles files = new SourceFiles(table, sources.format(), warnings);
        Map<String, Object> tree = defaults == null ? Map.of() : files.parse("auto-config", defaults, true);
        tree = Merge.of(tree, sources.listFlags());
        for (String path : sources.paths()) {
            for (Map<String, Object> source : files.read(path)) {
                tree = Merge.of(tree, source);
            }
        }
        tree = Merge.of(tree, sources.scalarFlags());
        for (int i = 0; i < sources.fragments().size(); i++) {
            byte[] text = sources.fragments().get(i).getBytes(StandardCharsets.UTF_8);
            tree = Merge.of(tree, files.parse("flags-" + i + ".hcl", text, false));
        }
        Map<String, Object> effective = new LinkedHashMap<>(tree);
        for (Key<?> key : IgnoredKeys.INTERNAL.keys()) {
            effective.remove(key.name());
        }
        SnapshotAgentConfig.removeIgnored(effective, warnings);
        Settings rawSettings = new Settings(effective);
        DeprecatedKeys.warnAboutObsolete(rawSettings, warnings);
        UnimplementedSettings.warnAboutEnterprise(rawSettings, warnings);
        Settings settings = new Settings(DeprecatedKeys.replace(effective, warnings), sources.devMode());
        RuntimeConfig config = new ConfigBuilder(settings, sources, host, previous, warnings).build();
        SnapshotAgentConfig.embeddedPlan(settings, Map.of());
        return config;
    }
}
