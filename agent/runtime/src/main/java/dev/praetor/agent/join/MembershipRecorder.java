package dev.praetor.agent.join;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoAddress;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.join.GossipView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Stores the current servers and gossip keys, and reports when the agent has reached its cluster. Owned by one thread. */
final class MembershipRecorder implements Routine {

    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final EnrolledAgent agent;
    private final MembershipFiles files;
    private final GossipPools gossip;
    private List<MembershipFiles.Server> storedServers = List.of();
    private List<String> storedKeys = List.of();
    private volatile String error = "";

    MembershipRecorder(EnrolledAgent agent, MembershipFiles files, GossipPools gossip) {
        this.agent = agent;
        this.files = files;
        this.gossip = gossip;
    }

    /** Returns whether a client agent gossips with a server, or a server with a majority of the voters. Thread-safe. */
    boolean isConnected() {
        Consensus consensus = agent.consensus().get();
        return consensus == null
                ? !gossip.servers().alive().isEmpty()
                : GossipView.of(consensus, gossip.pools().lan()).quorum();
    }

    /** Returns why the last round could not write the files, or an empty string. Thread-safe. */
    String error() {
        return error;
    }

    @Override
    public Duration runOnce() throws IOException {
        boolean connected = isConnected();
        if (connected || gossip.pools().lan().aliveMembers() > 1) {
            gossip.markJoined();
        }
        try {
            storeKeys();
            if (connected) {
                storeServers();
            }
            error = "";
        } catch (IOException e) {
            error = FileErrors.reason(e);
            throw e;
        }
        return INTERVAL;
    }

    private void storeKeys() throws IOException {
        Path copy = GossipPools.keyringCopy(agent.config().get());
        List<String> keys = gossip.pools().lan().keys();
        if (copy != null && !keys.equals(storedKeys)) {
            DurableFile.replace(copy, JsonWriter.encode(keys, Codecs.list(Codecs.STRING)));
            storedKeys = keys;
        }
    }

    private void storeServers() throws IOException {
        List<MembershipFiles.Server> servers = gossip.servers().present().stream()
                .map(server -> new MembershipFiles.Server(
                        GoAddress.text(server.member().address()), server.raftAddress()))
                .sorted(Comparator.comparing(MembershipFiles.Server::gossip))
                .toList();
        if (!servers.isEmpty() && !servers.equals(storedServers)) {
            files.writeServers(servers);
            storedServers = servers;
        }
    }
}
