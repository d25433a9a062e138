package dev.praetor.interop.fault.cluster;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.ReplicaComparison;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The servers of one datacenter, run as processes of the packaged binary on 127.x.y.z or in a private {@link Network}.
 * Owned by the fault thread, but any thread may call {@link #servers}.
 */
public final class Cluster implements Closeable {

    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(12);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

    /** The last byte of the first client agent's address. Client agents count down, and servers count up from 1. */
    private static final int CLIENT_HOST = 254;

    private final String executable;
    private final Layout layout;
    private final Path directory;
    private final @Nullable Network network;
    private final int site;
    private final boolean closesNetwork;
    private final @Nullable FaultLibrary library;
    private final int block;
    private final ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("fault-timers").factory());
    private volatile List<ServerProcess> servers = List.of();
    private int created;
    private int otherAgents;

    private Cluster(
            String executable,
            Layout layout,
            Path directory,
            @Nullable FaultLibrary library,
            @Nullable Network network,
            int site,
            boolean closesNetwork) {
        this.executable = executable;
        this.layout = layout;
        this.directory = directory;
        this.network = network;
        this.site = site;
        this.closesNetwork = closesNetwork;
        this.library = library;
        block = freeBlock();
    }

    /** Creates and starts all servers, and waits until they accept writes. */
    public static Cluster start(Layout layout, Path directory) throws IOException {
        return start(layout, directory, (_, addresses) -> layout.flags(addresses));
    }

    /** Like {@link #start(Layout, Path)}, with flags that depend on a server's number and all gossip addresses. */
    public static Cluster start(Layout layout, Path directory, BiFunction<Integer, List<String>, List<String>> flags)
            throws IOException {
        FaultLibrary library = library(layout, directory);
        return start(
                new Cluster(
                        Executable.path(),
                        layout,
                        directory,
                        library,
                        layout.network() ? Network.create() : null,
                        0,
                        true),
                flags);
    }

    /** Starts Consul's servers, in a network that reaches nothing else. The cluster's client agents run Consul too. */
    public static Cluster startConsul(RealConsul consul, Layout layout, Path directory) throws IOException {
        return start(
                new Cluster(consul.executable(), layout, directory, null, Network.create(), 0, true),
                (_, addresses) -> layout.flags(addresses));
    }

    /** Starts a cluster in one site of an existing network. The caller closes the network. */
    static Cluster start(Layout layout, Path directory, Network network, int site) throws IOException {
        return start(
                new Cluster(Executable.path(), layout, directory, library(layout, directory), network, site, false),
                (_, addresses) -> layout.flags(addresses));
    }

    private static @Nullable FaultLibrary library(Layout layout, Path directory) throws IOException {
        return layout.faultyDisks() ? FaultLibrary.compile(directory).orElse(null) : null;
    }

    private static Cluster start(Cluster cluster, BiFunction<Integer, List<String>, List<String>> flags)
            throws IOException {
        Layout layout = cluster.layout;
        try {
            for (int number = 1; number <= layout.servers(); number++) {
                cluster.add(flags.apply(number, cluster.joinAddresses(layout.servers())));
            }
            for (ServerProcess server : cluster.servers) {
                server.start();
            }
            cluster.awaitWritable(START_LIMIT);
            return cluster;
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    /** Returns the reason this machine cannot create a network, or an empty string if it can. */
    public static String networkUnavailableReason() {
        return Network.unavailableReason();
    }

    private List<String> joinAddresses(int count) {
        List<String> addresses = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            addresses.add(
                    network == null
                            ? loopback(number) + ":" + loopbackPorts().get("serf_lan")
                            : Network.address(site, number) + ":8301");
        }
        return addresses;
    }

    private ServerProcess add(List<String> flags) throws IOException {
        int number = ++created;
        Path serverDirectory = Files.createDirectories(directory.resolve("s" + number));
        Host host = addHost(number, serverDirectory);
        DiskAndClock faults =
                library == null ? null : new DiskAndClock(library, serverDirectory, host.data(), host.externalData());
        ServerProcess server = new ServerProcess(
                executable,
                "s" + number,
                serverDirectory,
                host,
                faults,
                flags,
                layout.raftMultiplier(),
                layout.environment());
        List<ServerProcess> more = new ArrayList<>(servers);
        more.add(server);
        servers = List.copyOf(more);
        return server;
    }

    private Host addHost(int number, Path own) throws IOException {
        return network == null
                ? new LoopbackHost(loopback(number), loopbackPorts(), Files.createDirectories(own.resolve("data")))
                : network.addHost(Network.address(site, number), own, layout.diskMegabytes());
    }

    /** Starts a client agent, with additional settings in HCL. No fault hits it, and the caller closes it. */
    public ServerProcess startClientAgent(String settings) throws IOException {
        List<String> flags = new ArrayList<>(List.of("-hcl=server = false", "-hcl=" + settings));
        joinAddresses(layout.servers()).forEach(address -> flags.add("-retry-join=" + address));
        return startAgent(executable, "client" + (otherAgents + 1), flags);
    }

    /** Like {@link #startClientAgent}, for the only server of another datacenter. */
    public ServerProcess startDatacenter(String name, String settings) throws IOException {
        return startAgent(executable, name, List.of("-bootstrap", "-datacenter=" + name, "-hcl=" + settings));
    }

    /** Like {@link #startClientAgent}, for a Praetor server that is to take over from {@link #startConsul}'s servers. */
    public ServerProcess startStandby() throws IOException {
        List<String> flags = layout.with("migration { from_consul = true }").flags(joinAddresses(layout.servers()));
        return startAgent(Executable.path(), "standby" + (otherAgents + 1), flags);
    }

    private ServerProcess startAgent(String program, String name, List<String> flags) throws IOException {
        int host = CLIENT_HOST - otherAgents++;
        Path own = Files.createDirectories(directory.resolve(name));
        ServerProcess agent = new ServerProcess(
                program, name, own, addHost(host, own), null, flags, layout.raftMultiplier(), Map.of());
        agent.start();
        return agent;
    }

    /** Starts a new server that joins the cluster, without waiting for it. */
    public ServerProcess addServer() throws IOException {
        ServerProcess server = add(layout.joining(joinAddresses(layout.servers())));
        server.start();
        return server;
    }

    /** Permanently stops and removes a server that has left the cluster. */
    public void forget(ServerProcess server) throws IOException {
        server.close();
        servers = without(server);
    }

    private String loopback(int number) {
        return "127." + (64 + block / 250) + "." + (1 + block % 250) + "." + number;
    }

    private static Map<String, Integer> loopbackPorts() {
        return Map.of("http", 18500, "server", 18300, "serf_lan", 18301, "serf_wan", 18302);
    }

    /** Finds an unused block of loopback addresses. */
    private static int freeBlock() {
        SplittableRandom random = new SplittableRandom();
        while (true) {
            int candidate = random.nextInt(62 * 250);
            String address = "127." + (64 + candidate / 250) + "." + (1 + candidate % 250) + ".1";
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(
                        InetAddress.getByName(address), loopbackPorts().get("http")));
                return candidate;
            } catch (BindException inUse) {
                // Another run is using this block. Try again.
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    public List<ServerProcess> servers() {
        return servers;
    }

    public Layout layout() {
        return layout;
    }

    /** Returns all servers but one. */
    public List<ServerProcess> without(ServerProcess excluded) {
        return servers.stream().filter(server -> server != excluded).toList();
    }

    /** Returns the number of packets that partitions and blocked connections have dropped so far. */
    public long droppedPackets() throws IOException {
        return network == null ? 0 : network.droppedPackets();
    }

    /**
     * Returns whether disk and clock faults can be injected into every server: the library was compiled and is
     * intercepting syncs.
     */
    public boolean controlsDisks() {
        return servers.stream()
                .allMatch(server ->
                        server.faults().isPresent() && server.faults().get().syncs() > 0);
    }

    /** Returns the executor that closes connections on timeout. */
    public ScheduledExecutorService timers() {
        return timers;
    }

    /** Returns a new connection to a server. */
    public HttpConnection connect(ServerProcess server) {
        return connect(server, "");
    }

    /** Returns a new connection for requests that may take up to {@code limit}. */
    public HttpConnection connect(ServerProcess server, Duration limit) {
        return new HttpConnection(server.http(), "", limit, timers);
    }

    /** Returns a new connection to another program's Unix socket. */
    public HttpConnection connect(Path socket, Duration limit) {
        return new HttpConnection(UnixDomainSocketAddress.of(socket), "", limit, timers);
    }

    /** Returns a new connection whose requests target the given datacenter, or the server's own if it is empty. */
    public HttpConnection connect(ServerProcess server, String datacenter) {
        return new HttpConnection(server.http(), datacenter, CALL_LIMIT, timers);
    }

    /** Returns the server that the most servers report as the leader. */
    public Optional<ServerProcess> leader() {
        Map<String, Integer> votes = new HashMap<>();
        for (ServerProcess server : servers) {
            if (server.isAlive()) {
                try (HttpConnection connection = connect(server)) {
                    String leaderAddress = connection
                            .get("/v1/status/leader")
                            .body()
                            .replace("\"", "")
                            .strip();
                    votes.merge(leaderAddress, 1, Integer::sum);
                } catch (IOException unreachable) {
                    // An unreachable server gets no vote.
                }
            }
        }
        return servers.stream()
                .filter(server -> votes.containsKey(server.serverAddress()))
                .max(Comparator.comparing(server -> votes.get(server.serverAddress())));
    }

    public ServerProcess any(SplittableRandom random) {
        return servers.get(random.nextInt(servers.size()));
    }

    /** Returns a random running server other than the leader. */
    public Optional<ServerProcess> follower(SplittableRandom random) {
        ServerProcess leader = leader().orElse(null);
        List<ServerProcess> others = servers.stream()
                .filter(server -> server != leader && server.isAlive())
                .toList();
        return others.isEmpty() ? Optional.empty() : Optional.of(others.get(random.nextInt(others.size())));
    }

    /**
     * Waits until every running server accepts a write, and returns the elapsed time. Serf retries failed members, so
     * partitioned servers reconnect on their own within 30 seconds. To save time, this method tells them to rejoin
     * after a few seconds, as an operator might.
     */
    public Duration awaitWritable(Duration limit) throws IOException {
        return awaitWritable(servers, limit);
    }

    /** Like {@link #awaitWritable(Duration)}, for some of the servers. */
    public Duration awaitWritable(List<ServerProcess> selected, Duration limit) throws IOException {
        long started = System.nanoTime();
        boolean joinRequested = false;
        for (ServerProcess server : selected) {
            try (HttpConnection connection = connect(server)) {
                if (!isWritableWithin(server, connection, joinRequested ? limit : TIMEOUT)) {
                    joinRequested = true;
                    requestJoin(selected);
                    if (!isWritableWithin(server, connection, limit)) {
                        throw new IOException(server.name() + " accepts no write within " + limit);
                    }
                }
            }
            requireRunning(server);
        }
        return Duration.ofNanos(System.nanoTime() - started);
    }

    /** Fails if a server has exited. */
    public void requireRunning() throws IOException {
        for (ServerProcess server : servers) {
            requireRunning(server);
        }
    }

    private static void requireRunning(ServerProcess server) throws IOException {
        if (!server.isAlive()) {
            throw new IOException(
                    server.name() + " exited with status " + server.exitStatus().orElse(-1));
        }
    }

    /**
     * Waits until every server is a voter under its current node ID, and its promotion has been committed.
     *
     * <p>The configuration shows a voter as soon as its promotion starts. Until the promotion's two entries are
     * committed, an election also needs a quorum of the previous voters. Each write commits at least one of them.
     */
    public void awaitVoters(Duration limit) throws IOException {
        for (ServerProcess server : servers) {
            Pattern voter = Pattern.compile(server.nodeId() + "[^}]*\"Voter\": ?true");
            try (HttpConnection connection = connect(server)) {
                Awaitility.await(server.name() + " as a voter")
                        .atMost(limit)
                        .pollDelay(Duration.ZERO)
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .until(
                                () -> connection
                                        .get("/v1/operator/raft/configuration")
                                        .body(),
                                voter.asPredicate());
            }
        }
        awaitWritable(limit);
        awaitWritable(limit);
    }

    /** Fails unless all running servers have the same state, and none has been repaired. */
    public void requireEqualReplicas() throws IOException {
        requireEqualReplicas(servers.stream().filter(ServerProcess::isAlive).toList());
    }

    /** Like {@link #requireEqualReplicas()}, if only some of the processes are members. */
    public void requireEqualReplicas(List<ServerProcess> members) throws IOException {
        try (HttpConnection connection = connect(members.getFirst(), ReplicaComparison.LIMIT)) {
            ReplicaComparison.requireAgreement(
                    () -> connection.put(ReplicaComparison.PATH, "").body(),
                    members.stream().map(ServerProcess::name).toList());
        }
        members.forEach(server -> ReplicaComparison.requireNoRepair(server.data()));
    }

    private static boolean isWritableWithin(ServerProcess server, HttpConnection connection, Duration limit) {
        try {
            Awaitility.await()
                    .atMost(limit)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> !server.isAlive() || acceptsWrite(connection));
            return true;
        } catch (ConditionTimeoutException timeout) {
            return false;
        }
    }

    private void requestJoin(List<ServerProcess> selected) {
        for (ServerProcess server : selected) {
            for (ServerProcess other : selected) {
                try (HttpConnection connection = connect(server)) {
                    connection.put("/v1/agent/join/" + other.serfAddress(), "");
                } catch (IOException unreachable) {
                    // Try the next server.
                }
            }
        }
    }

    private static boolean acceptsWrite(HttpConnection connection) {
        try {
            return connection.put("/v1/kv/fault-probe", "").ok();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Drops all packets from one server to another. */
    public void cut(ServerProcess from, ServerProcess to) throws IOException {
        requireNetwork().cut(from.address(), to.address());
    }

    /** Drops the Raft and RPC connections that one server opens to another. Gossip and the reverse direction work. */
    public void blockConnections(ServerProcess from, ServerProcess to) throws IOException {
        requireNetwork().blockConnections(from.address(), to.address());
    }

    /** Drops the LAN gossip between two agents, in both directions. Raft and RPCs work. */
    public void blockGossip(ServerProcess one, ServerProcess other) throws IOException {
        requireNetwork().blockGossip(one.address(), other.address());
        requireNetwork().blockGossip(other.address(), one.address());
    }

    /** Puts a slow, lossy link between every two agents, including those that start later. The caller closes it. */
    public WanLink separateAgents(Duration roundTrip, long seed) throws IOException {
        return requireNetwork().createWanLink(WanLink.compile(directory).orElseThrow(), site, site, roundTrip, seed);
    }

    private Network requireNetwork() {
        if (network == null) {
            throw new IllegalStateException("these servers have no network that can be cut");
        }
        return network;
    }

    /** Clears all faults: heals partitions, repairs disks and clocks, and resumes or restarts servers. */
    public void heal() throws IOException {
        if (network != null) {
            network.heal();
        }
        for (ServerProcess server : servers) {
            server.faults().ifPresent(DiskAndClock::heal);
            if (server.dedicatedDisk().isPresent()) {
                server.dedicatedDisk().get().fill(false);
            }
            server.resume();
            server.start();
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerProcess server : servers) {
            server.close();
        }
        if (network != null && closesNetwork) {
            network.close();
        }
        timers.shutdownNow();
    }
}
