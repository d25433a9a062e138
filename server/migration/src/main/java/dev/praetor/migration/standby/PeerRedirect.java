package dev.praetor.migration.standby;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.operator.AutopilotServerState;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.Router;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the peers that dial this datacenter the address of a standby, before the fence ends their streams.
 *
 * <p><b>The problem.</b> A dialing peer knows only the addresses that it last received on its stream. It ignores the
 * leader's address in a follower's error, and only a leader accepts a stream. So a peer that knows only Consul's
 * servers never reconnects after a takeover. Consul sends the addresses of its voters and healthy servers, and a standby
 * must be neither, because Consul would count on its vote.
 *
 * <p><b>The redirect.</b> Consul reads each address from the catalog: the node's {@code wan} address, and the port in
 * the metadata of its {@code consul} service. This class replaces both with a standby's, for the few seconds until the
 * takeover ends. One standby is enough, because {@link PeerPipes} leads from any standby to whichever server is in
 * charge, also after a failed takeover. That server then sends its own list.
 *
 * <p>Autopilot rebuilds the list every two seconds, and sends it only if a tagged address has changed. A unique
 * <em>mark</em> is therefore added as a tagged address, and as node metadata, which autopilot's state shows once it has
 * seen the change. Consul does not report a peer's acknowledgment, so a connected peer is given a moment to store it.
 *
 * <p>Consul's anti-entropy restores the entries about once a minute. That cleans up after a crash, but it can also come
 * too early, so the entries are read again just before the fence.
 *
 * <p>Thread-safe. Calls block, and go to the cluster that has the current state.
 */
public final class PeerRedirect {
    static final String MARK = "praetor-peer-redirect";

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");
    private static final String SERVICE = "consul";
    private static final String PORT = "grpc_tls_port";
    private static final String WAN = "wan";
    private static final int ATTEMPTS = 3;
    private static final int MAX_POLLS = 60;
    private static final int POLLS_FOR_DELIVERY = 5;

    private final Router router;
    private final String datacenter;
    private final String self;
    private final Supplier<List<String>> consulServers;
    private final Duration pollInterval;
    private final AtomicReference<@Nullable Redirect> current = new AtomicReference<>();

    /** A server's catalog entry. */
    private record Entry(Node node, NodeService service, int serviceCount) {
        String port() {
            return valueOf(service.meta(), PORT);
        }

        String host() {
            String wan = valueOf(node.taggedAddresses(), WAN);
            return wan.isEmpty() ? node.address() : wan;
        }
    }

    /** One Consul server as it was registered, and the standby that replaces it. */
    private record Swap(Entry original, Entry standby) {}

    private record Redirect(List<Swap> swaps, String mark, String token) {
        @Override
        public String toString() {
            return "Redirect[" + mark + "]";
        }
    }

    /**
     * @param self this server's node name
     * @param consulServers returns the node names of Consul's servers
     */
    public PeerRedirect(Router router, String datacenter, String self, Supplier<List<String>> consulServers) {
        this(router, datacenter, self, consulServers, Duration.ofMillis(200));
    }

    PeerRedirect(
            Router router,
            String datacenter,
            String self,
            Supplier<List<String>> consulServers,
            Duration pollInterval) {
        this.router = router;
        this.datacenter = datacenter;
        this.self = self;
        this.consulServers = consulServers;
        this.pollInterval = pollInterval;
    }

    /**
     * Returns whether any peer dials this datacenter. Changes nothing.
     *
     * @throws IOException if such a peer cannot be redirected
     */
    public boolean check(String token) throws IOException {
        List<Peering> dialing = peerings(token).stream()
                // A peer names its datacenter when it first connects.
                .filter(peering -> peering.isLive() && !peering.dials())
                .filter(peering -> !peering.state().equals(Peering.PENDING)
                        || !peering.remote().datacenter().isEmpty())
                .toList();
        for (Peering peering : dialing) {
            if (!peering.state().equals(Peering.ACTIVE)) {
                throw new IOException("the peer " + peering.name() + " is not connected, so it cannot learn the new"
                        + " servers' addresses; try again when its state is ACTIVE, or delete the peering");
            }
        }
        if (!dialing.isEmpty() && entry(self, options(token)).port().isEmpty()) {
            throw new IOException("the peer " + dialing.getFirst().name() + " dials this datacenter, but " + self
                    + " has no gRPC TLS port; set ports.grpc_tls on every standby");
        }
        return !dialing.isEmpty();
    }

    /** Returns when the dialing peers, if there are any, have been sent a standby's address. May be repeated. */
    public void publish(String token) throws IOException {
        if (isInPlace(false) || !check(token)) {
            return;
        }
        Redirect earlier = current.get();
        List<Swap> swaps = earlier == null ? plan(token) : earlier.swaps();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Redirect redirect = new Redirect(swaps, UUID.randomUUID().toString(), token);
            current.set(redirect);
            for (Swap swap : swaps) {
                redirect(swap, redirect);
            }
            if (awaitAutopilot(redirect)) {
                pause(POLLS_FOR_DELIVERY);
                check(token);
                if (isInPlace(false)) {
                    return;
                }
            }
        }
        throw new IOException("Consul did not send the standbys' addresses to its peers; try again");
    }

    /** Fails if Consul has restored a redirected entry. Works during a hold. */
    public void confirm() throws IOException {
        if (current.get() != null && !isInPlace(true)) {
            throw new IOException("Consul has sent its own addresses to its peers again; try again");
        }
    }

    /** Forgets the redirect, and returns a task that restores the entries, or null if there are none. Does not block. */
    public @Nullable Runnable end() {
        Redirect redirect = current.getAndSet(null);
        return redirect == null ? null : () -> redirect.swaps().forEach(swap -> restore(swap, redirect.token()));
    }

    /**
     * Prefers followers, so that a peer that cannot reach the standbys keeps the leader's address. It also avoids nodes
     * with other services, which other datacenters may reach at the node's WAN address.
     */
    private List<Swap> plan(String token) throws IOException {
        List<Entry> voters = new ArrayList<>();
        List<Entry> plainFollowers = new ArrayList<>();
        List<Entry> standbys = new ArrayList<>(List.of(entry(self, options(token))));
        for (AutopilotServerState state : awaitConsulLeader(token)) {
            String name = state.server().name();
            if (name.equals(self) || !state.server().nodeStatus().equals("alive")) {
                continue;
            }
            Entry entry = entry(name, options(token));
            boolean follower = state.state().equals("voter");
            if (follower || state.state().equals("leader")) {
                voters.add(entry);
                if (follower && entry.serviceCount() == 1) {
                    plainFollowers.add(entry);
                }
            } else if (!entry.port().isEmpty()) {
                standbys.add(entry);
            }
        }
        List<Entry> chosen = plainFollowers.isEmpty()
                ? voters.stream()
                        .sorted(Comparator.comparingInt(Entry::serviceCount))
                        .limit(1)
                        .toList()
                : plainFollowers;
        List<Swap> swaps = new ArrayList<>();
        for (int index = 0; index < Math.min(chosen.size(), standbys.size()); index++) {
            swaps.add(new Swap(chosen.get(index), standbys.get(index)));
        }
        return swaps;
    }

    /**
     * Returns autopilot's state once it shows a Consul server as the leader. For a few seconds after a handback, it
     * still shows the seal, whose only voter is a standby.
     */
    private List<AutopilotServerState> awaitConsulLeader(String token) throws IOException {
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            List<AutopilotServerState> states = autopilot(token);
            if (states.stream().anyMatch(this::isConsulLeader)) {
                return states;
            }
            pause(1);
        }
        throw new IOException("Consul's autopilot lists none of its servers as the leader; try again");
    }

    private boolean isConsulLeader(AutopilotServerState state) {
        return state.state().equals("leader")
                && state.server().nodeStatus().equals("alive")
                && consulServers.get().contains(state.server().name());
    }

    private void redirect(Swap swap, Redirect redirect) throws IOException {
        Node node = swap.original().node();
        NodeService service = swap.original().service();
        Entry standby = swap.standby();
        LOG.atInfo()
                .addKeyValue("server", node.node())
                .addKeyValue("address", GoHostPort.join(standby.host(), standby.port()))
                .log("replacing a Consul server's address for dialing peers");
        register(
                node,
                with(with(node.taggedAddresses(), WAN, standby.host()), MARK, redirect.mark()),
                with(node.meta(), MARK, redirect.mark()),
                NodeServiceBuilder.from(service)
                        .meta(with(service.meta(), PORT, standby.port()))
                        .build(),
                redirect.token());
    }

    private void restore(Swap swap, String token) {
        Node node = swap.original().node();
        try {
            // This fails for a server that has left, which must not be registered again.
            entry(node.node(), options(token));
            register(node, node.taggedAddresses(), node.meta(), swap.original().service(), token);
        } catch (IOException failure) {
            LOG.atWarn()
                    .addKeyValue("server", node.node())
                    .addKeyValue("error", failure.getMessage())
                    .log("failed to restore a Consul server's WAN address; its next anti-entropy sync will");
        }
    }

    /** Returns false if an entry is restored first, or autopilot does not run. */
    private boolean awaitAutopilot(Redirect redirect) throws IOException {
        for (int poll = 0; poll < MAX_POLLS && isInPlace(false); poll++) {
            long marked = autopilot(redirect.token()).stream()
                    .filter(state -> valueOf(state.server().meta(), MARK).equals(redirect.mark()))
                    .count();
            if (marked == redirect.swaps().size()) {
                return true;
            }
            pause(1);
        }
        return false;
    }

    private boolean isInPlace(boolean stale) throws IOException {
        Redirect redirect = current.get();
        if (redirect == null) {
            return false;
        }
        QueryOptions options = new QueryOptionsBuilder()
                .token(redirect.token())
                .allowStale(stale)
                .build();
        for (Swap swap : redirect.swaps()) {
            Entry entry = entry(swap.original().node().node(), options);
            if (!valueOf(entry.node().taggedAddresses(), MARK).equals(redirect.mark())
                    || !entry.port().equals(swap.standby().port())) {
                return false;
            }
        }
        return true;
    }

    private List<Peering> peerings(String token) throws IOException {
        try {
            return call(PeeringMethods.LIST, new PeeringQuery(datacenter, "", "", options(token)))
                    .all();
        } catch (IOException failure) {
            if (ErrorCode.of(failure) == ErrorCode.PEERING_DISABLED) {
                return List.of();
            }
            throw new IOException("could not list the peerings: " + failure.getMessage() + "; try again", failure);
        }
    }

    private List<AutopilotServerState> autopilot(String token) throws IOException {
        var request = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", options(token));
        Map<String, AutopilotServerState> servers =
                call(OperatorMethods.AUTOPILOT_STATE, request).servers();
        return servers == null ? List.of() : List.copyOf(new TreeMap<>(servers).values());
    }

    private Entry entry(String name, QueryOptions options) throws IOException {
        NodeServices found = call(
                        CatalogMethods.NODE_SERVICES, new NodeSpecificRequest(datacenter, name, "", false, options))
                .nodeServices();
        Node node = found == null ? null : found.node();
        Map<String, NodeService> services =
                Objects.requireNonNullElse(found == null ? null : found.services(), Map.of());
        NodeService service = services.get(SERVICE);
        // An unknown name can match another node's ID as a prefix.
        if (node == null || service == null || !name.equalsIgnoreCase(node.node())) {
            throw new IOException("the server " + name + " is not in the catalog; try again");
        }
        return new Entry(node, service, services.size());
    }

    private void register(
            Node node,
            @Nullable Map<String, String> addresses,
            @Nullable Map<String, String> meta,
            NodeService service,
            String token)
            throws IOException {
        call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .datacenter(datacenter)
                        .id(node.id())
                        .node(node.node())
                        .address(node.address())
                        .locality(node.locality())
                        .taggedAddresses(addresses)
                        .nodeMeta(meta)
                        .service(service)
                        .writeRequest(new WriteRequest(token))
                        .build());
    }

    private <Q, R> R call(Method<Q, R> method, Q request) throws IOException {
        return Replies.await(router.call(method, request, Caller.SELF)).value();
    }

    private void pause(int polls) throws IOException {
        try {
            Thread.sleep(pollInterval.multipliedBy(polls));
        } catch (InterruptedException abandoned) {
            throw Replies.interrupted();
        }
    }

    private static QueryOptions options(String token) {
        return new QueryOptionsBuilder().token(token).build();
    }

    private static String valueOf(@Nullable Map<String, String> map, String key) {
        return map == null ? "" : map.getOrDefault(key, "");
    }

    private static Map<String, String> with(@Nullable Map<String, String> map, String key, String value) {
        Map<String, String> copy = new TreeMap<>(Objects.requireNonNullElse(map, Map.of()));
        copy.put(key, value);
        return copy;
    }
}
