package dev.praetor.agent.join;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.reply.Outcome;
import dev.praetor.gossip.swim.JoinAddress;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.GossipAccess;
import dev.praetor.model.join.NodeProof;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import dev.praetor.rpc.delivery.PeerClient;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests the gossip keys on the servers' RPC ports. The router cannot, because it finds servers through gossip. */
record GossipAccessClient(EnrolledAgent agent, GossipPools gossip) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.enrollment");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_GUESSES = 16;

    /**
     * Calls the servers concurrently, and blocks until the leader or all of them have responded or timed out.
     *
     * @param search whether to try addresses that gossip does not report
     */
    List<GossipAccess> fetch(
            CredentialFiles.Credentials credentials, Set<MembershipFiles.Server> stored, boolean search)
            throws InterruptedException {
        RuntimeConfig config = agent.config().get();
        Set<InetSocketAddress> servers = new HashSet<>();
        gossip.servers().present().forEach(server -> servers.add(server.address()));
        if (search) {
            stored.forEach(server -> servers.addAll(resolve(server.rpc(), true)));
            guesses(config).forEach(address -> servers.addAll(resolve(address, false)));
        }
        if (config.node().server()) {
            servers.removeAll(resolve(config.network().advertise(), false));
        }
        if (servers.isEmpty()) {
            return List.of();
        }
        NodeProof proof = NodeProof.sign(
                RecoveryMethods.GOSSIP_ACCESS.name(),
                credentials.certificate().pem(),
                credentials.key(),
                "",
                agent.now());
        Loops loops = Loops.create(1);
        Dialer dialer = new Dialer(
                loops, agent.tls().internal(), GoAddress.of(config.network().bind()));
        try (ConnectionPool pool = new ConnectionPool(dialer, PoolSettings.CLIENT)) {
            BlockingQueue<Outcome<GossipAccess>> outcomes = new LinkedBlockingQueue<>();
            PeerClient client = new PeerClient(pool);
            for (InetSocketAddress address : servers) {
                client.call(
                                new ServerAddress(config.node().datacenter(), "", address, true),
                                RecoveryMethods.GOSSIP_ACCESS,
                                proof,
                                TIMEOUT)
                        .whenDone(outcomes::add);
            }
            return collect(outcomes, servers.size());
        } finally {
            loops.close();
        }
    }

    private static List<GossipAccess> collect(BlockingQueue<Outcome<GossipAccess>> outcomes, int count)
            throws InterruptedException {
        List<GossipAccess> responses = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        for (int i = 0; i < count && responses.stream().noneMatch(each -> each.leader() && each.quorum()); i++) {
            switch (outcomes.take()) {
                case Outcome.Success<GossipAccess>(GossipAccess response) -> responses.add(response);
                case Outcome.Failure<GossipAccess>(Throwable cause) -> failures.add(cause);
            }
        }
        for (Throwable cause : failures) {
            // A server that is catching up also denies nodes that are enrolled.
            (responses.isEmpty() && ErrorCode.of(cause).isDenial() ? LOG.atWarn() : LOG.atDebug())
                    .addKeyValue("error", cause.getMessage())
                    .log("failed to fetch the gossip keys");
        }
        return responses;
    }

    /** Returns gossip addresses that may belong to servers. */
    private Stream<String> guesses(RuntimeConfig config) {
        List<String> previous = new ArrayList<>(gossip.pools().lan().previousMembers());
        Collections.shuffle(previous);
        return Stream.concat(
                config.remote().lan().stream().filter(entry -> !DiscoverSpec.isSpec(entry)),
                previous.stream().limit(MAX_GUESSES));
    }

    /** Without {@code keepPort}, assumes that the server has this agent's {@code ports.server}. */
    private List<InetSocketAddress> resolve(String address, boolean keepPort) {
        int serverPort = agent.config().get().network().ports().server();
        try {
            JoinAddress parsed = JoinAddress.parse(address, serverPort);
            return Stream.of(GoHosts.lookup(parsed.host()))
                    .map(ip -> new InetSocketAddress(ip, keepPort ? parsed.port() : serverPort))
                    .toList();
        } catch (UnknownHostException | IllegalArgumentException e) {
            // The join of the same address reports this.
            return List.of();
        }
    }
}
