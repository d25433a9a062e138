package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import java.util.Comparator;
import java.util.List;

/**
 * A filter chain of the transparent proxy's listener. It is encoded once for all services that call the upstream.
 *
 * @param ips the sorted destination addresses that it matches; none to match any
 * @param serverName the SNI that it matches; empty to match any
 * @param port the destination port that it matches; 0 to match any
 */
record Capture(List<String> ips, String serverName, int port, UpstreamFilter filter, ListenerOptions options)
        implements Derived<Encoded> {

    static final Comparator<Capture> ORDER = Comparator.comparing(
                    (Capture capture) -> capture.ips().isEmpty())
            .thenComparing(
                    capture -> capture.ips().isEmpty() ? "" : capture.ips().getFirst())
            .thenComparing(capture -> capture.serverName().isEmpty())
            .thenComparing(Capture::serverName)
            .thenComparingInt(Capture::port);

    @Override
    public Encoded compute(Reader reader) {
        Message match = Message.of(
                        "prefix_ranges", ips.stream().map(Addresses::singleIp).toList())
                .withIf(!serverName.isEmpty(), "server_names", List.of(serverName))
                .withIf(port != 0, "destination_port", port);
        return filter.filterChain(options)
                .with("filter_chain_match", match)
                .encode("envoy.config.listener.v3.FilterChain");
    }
}
