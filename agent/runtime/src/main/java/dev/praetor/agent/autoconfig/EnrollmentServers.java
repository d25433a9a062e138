package dev.praetor.agent.autoconfig;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.agent.discover.Discovery;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import java.util.List;
import java.util.stream.Stream;

/**
 * The servers that a client agent contacts for its first certificate.
 *
 * @param entries hosts and cloud auto-join entries
 * @param port the default port
 * @param keepPorts false for a gossiping agent's {@code retry_join}, whose ports are gossip ports
 */
record EnrollmentServers(List<String> entries, String port, boolean keepPorts) {

    /** Reads the configured servers, and fails if there are none. */
    static EnrollmentServers of(RuntimeConfig config, boolean autoConfig) throws StartException {
        List<String> entries = autoConfig
                ? config.settings().get(EnrollmentKeys.SERVER_ADDRESSES)
                : config.remote().lan();
        if (entries.stream().allMatch(entry -> DiscoverSpec.isSpec(entry) && DiscoverSpec.problem(entry) != null)) {
            throw new StartException((autoConfig ? "auto_config.server_addresses" : "auto_encrypt.tls: retry_join")
                    + " must contain a server's address or host name, or a valid cloud auto-join entry"
                    + (entries.isEmpty() ? "" : ": " + DiscoverSpec.problem(entries.getFirst())));
        }
        NetworkConfig.Ports ports = config.network().ports();
        if (autoConfig || config.get(GossipKeys.LAN_ENABLED)) {
            return new EnrollmentServers(entries, Integer.toString(ports.server()), autoConfig);
        }
        // Without gossip, retry_join names server ports. As for heartbeats, the gossip port stands for the default.
        List<String> withServerPorts = entries.stream()
                .map(entry -> DiscoverSpec.isSpec(entry)
                        ? entry
                        : entry.replaceFirst("^([^:]*|\\[.*]):" + ports.serfLan() + "$", "$1:" + ports.server()))
                .toList();
        return new EnrollmentServers(withServerPorts, Integer.toString(ports.server()), true);
    }

    /** Blocks while it queries cloud providers. */
    List<GoHostPort> resolve() {
        return addresses().stream().map(this::withPort).toList();
    }

    /** Returns the entries for joining the LAN pool: each host with each port of the given gossip addresses. */
    Stream<String> onPortsOf(List<String> gossipAddresses) {
        List<String> ports = gossipAddresses.stream()
                .flatMap(EnrollmentServers::portOf)
                .distinct()
                .toList();
        return entries.stream().flatMap(entry -> {
            if (DiscoverSpec.isSpec(entry)) {
                return DiscoverSpec.problem(entry) == null ? Stream.of(entry) : Stream.empty();
            }
            if (!DiscoverSpec.isPlainAddress(entry)) {
                return Stream.empty();
            }
            String host = withPort(entry).host().replaceAll("[\\[\\]]", "");
            return ports.isEmpty() ? Stream.of(host) : ports.stream().map(each -> GoHostPort.join(host, each));
        });
    }

    private static Stream<String> portOf(String address) {
        try {
            return Stream.of(GoHostPort.split(address).port());
        } catch (GoParseException noPort) {
            return Stream.empty();
        }
    }

    private List<String> addresses() {
        if (entries.stream().noneMatch(DiscoverSpec::isSpec)) {
            return entries;
        }
        try (OwnedTimers timers = new SleepingTimers("discover-timers")) {
            return new Discovery("LAN", timers).resolve(entries);
        }
    }

    private GoHostPort withPort(String address) {
        try {
            GoHostPort given = GoHostPort.split(address);
            return keepPorts ? given : new GoHostPort(given.host(), port);
        } catch (GoParseException noPort) {
            return new GoHostPort(address, port);
        }
    }

    /** Omits the entries, which may hold credentials. */
    @Override
    public String toString() {
        return "EnrollmentServers";
    }
}
