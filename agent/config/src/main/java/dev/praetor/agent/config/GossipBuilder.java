package dev.praetor.agent.config;

import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.gossip.swim.AllowedNetworks;
import dev.praetor.gossip.swim.GossipTuning;
import java.util.Arrays;
import java.util.List;

/** Builds the gossip configuration from validated settings. Not thread-safe. */
final class GossipBuilder {

    /** The settings whose entries are addresses, templates or cloud auto-join entries. */
    static final List<Key<List<String>>> JOIN_LISTS =
            List.of(GossipKeys.RETRY_JOIN, GossipKeys.RETRY_JOIN_WAN, MeshKeys.PRIMARY_GATEWAYS);

    private final Settings settings;
    private final AddressTemplate template;

    GossipBuilder(Settings settings, AddressTemplate template) {
        this.settings = settings;
        this.template = template;
    }

    GossipConfig build() {
        return new GossipConfig(
                new GossipConfig.Pool(
                        tuning(GossipKeys.LAN),
                        settings.get(GossipKeys.RECONNECT_TIMEOUT),
                        AllowedNetworks.of(settings.get(GossipKeys.SERF_LAN_ALLOWED_CIDRS)),
                        entries(GossipKeys.RETRY_JOIN),
                        settings.get(GossipKeys.RETRY_INTERVAL),
                        settings.get(GossipKeys.RETRY_MAX)),
                new GossipConfig.Pool(
                        tuning(GossipKeys.WAN),
                        settings.get(GossipKeys.RECONNECT_TIMEOUT_WAN),
                        AllowedNetworks.of(settings.get(GossipKeys.SERF_WAN_ALLOWED_CIDRS)),
                        entries(GossipKeys.RETRY_JOIN_WAN),
                        settings.get(GossipKeys.RETRY_INTERVAL_WAN),
                        settings.get(GossipKeys.RETRY_MAX_WAN)),
                settings.get(GossipKeys.ENCRYPT),
                settings.get(GossipKeys.ENCRYPT_VERIFY_INCOMING),
                settings.get(GossipKeys.ENCRYPT_VERIFY_OUTGOING),
                !settings.get(GossipKeys.DISABLE_KEYRING_FILE),
                settings.getOrDefault(GossipKeys.REJOIN_AFTER_LEAVE, settings.has(EnrollmentKeys.DIRECTORY)),
                entries(MeshKeys.PRIMARY_GATEWAYS));
    }

    private GossipTuning tuning(GossipKeys.Tuning pool) {
        return new GossipTuning(
                settings.get(pool.gossipInterval),
                settings.get(pool.gossipNodes),
                settings.get(pool.retransmitMultiplier),
                settings.get(pool.probeInterval),
                settings.get(pool.probeTimeout),
                settings.get(pool.suspicionMultiplier));
    }

    private List<String> entries(Key<List<String>> key) {
        return settings.get(key).stream()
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
