package dev.praetor.agent.cluster;

import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.task.Tasks;
import dev.praetor.gossip.swim.JoinAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The addresses in {@code primary_gateways}, and those that its cloud auto-join entries last found. Thread-safe. */
final class PrimaryGateways {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final int DEFAULT_PORT = 8443;

    private final List<InetSocketAddress> fixed = new ArrayList<>();
    private final List<String> providers = new ArrayList<>();
    private final UnaryOperator<List<String>> discovery;
    private volatile List<InetSocketAddress> discovered = List.of();

    /**
     * @param discovery replaces provider entries with addresses; may block
     * @throws IOException if an address is invalid
     */
    PrimaryGateways(List<String> entries, UnaryOperator<List<String>> discovery) throws IOException {
        this.discovery = discovery;
        for (String entry : entries) {
            if (DiscoverSpec.isSpec(entry)) {
                providers.add(entry);
            } else {
                fixed.add(parse(entry));
            }
        }
    }

    /** Returns the addresses, whose host names are unresolved. */
    List<InetSocketAddress> addresses() {
        return Stream.concat(fixed.stream(), discovered.stream()).toList();
    }

    /** Queries the providers, if there are any, and then runs an action. Does not block. */
    void refresh(Runnable done) {
        if (providers.isEmpty()) {
            done.run();
            return;
        }
        Thread.ofPlatform().daemon().name("discover").start(() -> {
            Tasks.run("discover", this::discover);
            done.run();
        });
    }

    /** Keeps the previous addresses if it finds none, because a provider's outage does not move the gateways. */
    private void discover() {
        List<InetSocketAddress> found = new ArrayList<>();
        for (String address : discovery.apply(providers)) {
            try {
                found.add(parse(address));
            } catch (IOException invalid) {
                LOG.atWarn().addKeyValue("error", invalid.getMessage()).log("skipping a discovered mesh gateway");
            }
        }
        if (!found.isEmpty()) {
            discovered = List.copyOf(found);
        }
    }

    private static InetSocketAddress parse(String address) throws IOException {
        try {
            JoinAddress parsed = JoinAddress.parse(address, DEFAULT_PORT);
            return InetSocketAddress.createUnresolved(parsed.host(), parsed.port());
        } catch (IllegalArgumentException invalid) {
            throw new IOException(
                    "invalid address " + GoQuote.quote(address) + " in primary_gateways: " + invalid.getMessage(),
                    invalid);
        }
    }
}
