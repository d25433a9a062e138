package dev.praetor.agent.cluster;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.gossip.swim.JoinAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the server ports that an agent without gossip dials. All methods block.
 *
 * @param file stores the addresses that the agent has learned; null if nothing is persisted
 */
record ServerAddresses(NetworkConfig.Ports ports, @Nullable Path file) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    /** The addresses that were found, and an error for each entry that has none. */
    record Resolved(List<InetSocketAddress> addresses, List<String> errors) {}

    /** The default port is the server port. So that a gossiping agent's entries still work, it also replaces the gossip port. */
    Resolved resolve(List<String> entries) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (String entry : entries) {
            try {
                JoinAddress parsed = JoinAddress.parse(entry, ports.server());
                int port = parsed.port() == ports.serfLan() ? ports.server() : parsed.port();
                for (InetAddress address : GoHosts.lookup(parsed.host())) {
                    addresses.add(new InetSocketAddress(address, port));
                }
            } catch (UnknownHostException | IllegalArgumentException failure) {
                errors.add("Failed to resolve " + entry + ": " + failure.getMessage());
            }
        }
        return new Resolved(addresses, errors);
    }

    /** The file is only a hint, so a missing or damaged one is not an error. */
    List<InetSocketAddress> load() {
        try {
            List<String> lines = file == null
                    ? List.of()
                    : new String(TextDecoder.read(file), StandardCharsets.UTF_8)
                            .lines()
                            .toList();
            return lines.stream().flatMap(ServerAddresses::parse).toList();
        } catch (IOException missing) {
            return List.of();
        }
    }

    private static Stream<InetSocketAddress> parse(String line) {
        try {
            JoinAddress parsed = JoinAddress.parse(line.strip(), 0);
            InetAddress address = GoAddress.parse(parsed.host());
            return address == null || parsed.port() == 0
                    ? Stream.empty()
                    : Stream.of(new InetSocketAddress(address, parsed.port()));
        } catch (IllegalArgumentException damaged) {
            return Stream.empty();
        }
    }

    void store(List<InetSocketAddress> addresses) {
        if (file == null) {
            return;
        }
        try {
            DurableFile.replace(
                    file,
                    addresses.stream()
                            .map(address -> GoAddress.text(address) + "\n")
                            .collect(Collectors.joining()));
        } catch (IOException failure) {
            LOG.atWarn()
                    .addKeyValue("path", file)
                    .addKeyValue("error", FileErrors.reason(failure))
                    .log("failed to store the server list");
        }
    }
}
