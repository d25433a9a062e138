package dev.praetor.server.recovery;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.GoAddress;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last known addresses of the other servers, from gossip or else from a file. After a restart, gossip knows only
 * the servers that it has rejoined, and they may all have been lost together. Thread-safe.
 */
final class PeerAddresses {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\S+) ([0-9]{1,5}) (true|false) (.+)");

    private final String datacenter;
    private final ServerLinks.Directory gossip;
    private final @Nullable Path file;
    private volatile Map<String, ServerAddress> stored = Map.of();

    /**
     * Reads the file, and blocks while doing so.
     *
     * @param file {@code null} for a server without a data directory
     */
    PeerAddresses(String datacenter, ServerLinks.Directory gossip, @Nullable Path file) {
        this.datacenter = datacenter;
        this.gossip = gossip;
        this.file = file;
        if (file != null && Files.exists(file)) {
            try {
                stored = parse(Files.readAllLines(file));
            } catch (IOException | IllegalArgumentException cause) {
                LOG.warn("ignoring the server addresses in {}: {}", file, cause.getMessage());
            }
        }
    }

    private Map<String, ServerAddress> parse(List<String> lines) throws IOException {
        Map<String, ServerAddress> addresses = new TreeMap<>();
        for (String line : lines) {
            Matcher fields = LINE.matcher(line);
            if (!fields.matches()) {
                throw new IOException("the file is damaged");
            }
            InetSocketAddress address =
                    new InetSocketAddress(GoAddress.of(fields.group(2)), Integer.parseInt(fields.group(3)));
            addresses.put(
                    fields.group(1),
                    new ServerAddress(datacenter, fields.group(5), address, Boolean.parseBoolean(fields.group(4))));
        }
        return addresses;
    }

    @Nullable
    ServerAddress find(String id) {
        ServerAddress current = gossip.server(id);
        return current == null ? stored.get(id) : current;
    }

    /** Returns the IDs of the servers whose addresses are stored. */
    Set<String> storedIds() {
        return stored.keySet();
    }

    /** Stores the addresses of these servers and drops all others. Blocks if anything changed. */
    synchronized void store(Set<String> ids) {
        Map<String, ServerAddress> addresses = new TreeMap<>();
        StringBuilder text = new StringBuilder();
        for (String id : new TreeSet<>(ids)) {
            ServerAddress server = find(id);
            if (server == null) {
                continue;
            }
            String line = id + " " + GoAddress.text(server.address().getAddress()) + " "
                    + server.address().getPort() + " " + server.tls() + " " + server.nodeName();
            if (LINE.matcher(line).matches()) {
                addresses.put(id, server);
                text.append(line).append('\n');
            }
        }
        if (file == null || addresses.equals(stored)) {
            return;
        }
        try {
            DurableFile.replace(file, text.toString());
            stored = addresses;
        } catch (IOException cause) {
            LOG.warn("failed to save the server addresses to {}: {}", file, cause.getMessage());
        }
    }
}
