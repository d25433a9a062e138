package dev.praetor.agent.config;

import dev.praetor.gossip.swim.AllowedNetworks;
import dev.praetor.gossip.swim.GossipTuning;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Builds the gossip configuration from validated settings. Not thread-safe. */
final class GossipBuilder {

    private static final Duration JOIN_INTERVAL = Duration.ofSeconds(30);

    private final Settings settings;
    private final AddressTemplate template;
    private final boolean dev;

    GossipBuilder(Settings settings, AddressTemplate template, boolean dev) {
        this.settings = settings;
        this.template = template;
        this.dev = dev;
    }

    GossipConfig build() {
        return new GossipConfig(
                pool("lan", "", GossipTuning.LAN),
                pool("wan", "_wan", GossipTuning.WAN),
                settings.text("encrypt", ""),
                settings.flag("encrypt_verify_incoming", true),
                settings.flag("encrypt_verify_outgoing", true),
                !settings.flag("disable_keyring_file", dev),
                settings.flag("rejoin_after_leave", settings.has("enrollment.directory")),
                entries("primary_gateways"));
    }

    private GossipConfig.Pool pool(String name, String suffix, GossipTuning defaults) {
        GossipTuning base = dev ? defaults.development() : defaults;
        String key = "gossip_" + name;
        GossipTuning tuning = new GossipTuning(
                settings.duration(key + ".gossip_interval", base.gossipInterval()),
                settings.integer(key + ".gossip_nodes", base.gossipNodes()),
                settings.integer(key + ".retransmit_mult", base.retransmitMultiplier()),
                settings.duration(key + ".probe_interval", base.probeInterval()),
                settings.duration(key + ".probe_timeout", base.probeTimeout()),
                settings.integer(key + ".suspicion_mult", base.suspicionMultiplier()));
        return new GossipConfig.Pool(
                tuning,
                settings.duration("reconnect_timeout" + suffix, Duration.ZERO),
                AllowedNetworks.of(settings.strings("serf_" + name + "_allowed_cidrs")),
                entries("retry_join" + suffix),
                settings.duration("retry_interval" + suffix, JOIN_INTERVAL),
                settings.integer("retry_max" + suffix, 0));
    }

    private List<String> entries(String key) {
        return settings.strings(key).stream()
                .flatMap(entry -> addresses(entry).stream())
                .toList();
    }

    /**
     * Expands a join entry. A template may yield several addresses. Any other entry is kept whole, because cloud
     * auto-join entries contain spaces. A blank entry, as from {@code -retry-join="$VARIABLE"} with an unset variable,
     * is ignored.
     */
    private List<String> addresses(String entry) {
        if (entry.isBlank()) {
            return List.of();
        }
        if (!entry.contains("{{")) {
            return List.of(entry);
        }
        String expanded;
        try {
            expanded = template.expand(entry);
        } catch (ConfigException alreadyReported) {
            return List.of();
        }
        return Arrays.stream(expanded.split("\\s+", -1))
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
