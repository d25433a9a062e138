package dev.praetor.embedded;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.template.LocalHost;
import dev.praetor.agent.start.StartException;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.local.LocalCluster;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.ServerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The servers of one datacenter, running in this JVM with a shared clock and numbered from 0. Not thread-safe, except
 * for the methods that the servers themselves call.
 */
public final class EmbeddedCluster implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** Nothing listens on these ports. Servers in the same JVM call each other in memory. */
    private static final int FIRST_SERVER_PORT = 8300;

    private static final int SERVER_PORT_STEP = 10;

    /** The election timeout. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(300);

    /** The number of election timeouts to wait for a leader before giving up. */
    private static final int MAX_ELECTIONS = 10;

    /** Work that takes longer is assumed to be endless, such as a request that streams the log. */
    private static final long SETTLE_TIMEOUT_SECONDS = 5;

    /** The identity and state of a server, which survive restarts. */
    private static final class Slot {
        final String name;
        final String id;
        int port;
        Set<String> markedServices = Set.of();
        volatile @Nullable EmbeddedServer server;

        Slot(String name, String id) {
            this.name = name;
            this.id = id;
        }
    }

    private final AdvanceableClock clock = new AdvanceableClock();
    private final TaskTracker work = new TaskTracker();
    private final MemoryGossip gossip = new MemoryGossip();
    private final LocalCluster consensus;
    private final List<Slot> slots;
    private final List<String> configuration;
    private volatile String datacenter = "";
    private @Nullable Mark firstMark;
    private @Nullable Mark mark;
    private long historyOrigin;
    private final Deque<SavedMark> savedMarks = new ArrayDeque<>();

    /** A mark, with the services that each server had at the time. */
    private record SavedMark(@Nullable Mark mark, List<Set<String>> services) {}

    /**
     * Creates a cluster with no running servers.
     *
     * @param servers the number of servers
     * @param configuration HCL or JSON fragments that apply to all servers
     */
    public EmbeddedCluster(int servers, List<String> configuration) {
        this.configuration = List.copyOf(configuration);
        this.slots = IntStream.range(0, servers)
                .mapToObj(index -> new Slot("server-" + index, UUID.randomUUID().toString()))
                .toList();
        this.consensus = new LocalCluster(
                IntStream.range(0, servers)
                        .mapToObj(index -> new Member(slots.get(index).id, "127.0.0.1:" + serverPort(index), true))
                        .toList(),
                clock,
                clock,
                ELECTION_TIMEOUT);
    }

    private static int serverPort(int index) {
        return FIRST_SERVER_PORT + SERVER_PORT_STEP * index;
    }

    AdvanceableClock clock() {
        return clock;
    }

    TaskTracker work() {
        return work;
    }

    MemoryGossip gossip() {
        return gossip;
    }

    LocalCluster consensus() {
        return consensus;
    }

    /**
     * Starts a server. A restarted server keeps its port but none of its data.
     *
     * @return the loopback port of its HTTP API
     * @throws IllegalArgumentException if the configuration is invalid
     */
    public int start(int index) {
        Slot slot = slots.get(index);
        if (slot.server != null) {
            return slot.port;
        }
        try {
            RuntimeConfig config = configuration(index, slot);
            datacenter = config.node().datacenter();
            EmbeddedServer server = new EmbeddedServer(this, config, slot.id);
            server.beginHistoryAfter(historyOrigin);
            slot.server = server;
            slot.port = server.port();
            return slot.port;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.text(), e);
        } catch (StartException e) {
            throw new IllegalArgumentException(e.text(), e);
        }
    }

    private RuntimeConfig configuration(int index, Slot slot) throws ConfigException {
        Map<String, Object> ports = Map.of(
                "http", 1L,
                "dns", -1L,
                "grpc", -1L,
                "grpc_tls", -1L,
                "server", (long) serverPort(index));
        Map<String, Object> overrides = Map.of(
                "ports",
                ports,
                "node_name",
                slot.name,
                "disable_update_check",
                true,
                // A partitioned server is expected to return, so autopilot must not remove it.
                "autopilot",
                Map.of("cleanup_dead_servers", false));
        return ConfigLoader.load(
                        new ConfigSources(
                                true, Map.of(), overrides, List.of(), "", configuration, List.of(), slot.name),
                        new HostAddresses(new LocalHost(List.of(), "")))
                .withHttpPort(slot.port);
    }

    /** Stops a server without a graceful leave, like a crash. Does nothing if the server is not running. */
    public void stop(int index) {
        Slot slot = slots.get(index);
        EmbeddedServer running = slot.server;
        if (running != null) {
            slot.server = null;
            running.close();
        }
    }

    /** Partitions a server from the other servers. Clients can still reach it. */
    public void isolate(int index) {
        Slot slot = slots.get(index);
        gossip.setPartitioned(slot.name, true);
        consensus.isolate(List.of(slot.id));
    }

    /** Removes all partitions. */
    public void heal() {
        slots.forEach(slot -> gossip.setPartitioned(slot.name, false));
        consensus.heal();
    }

    /** Advances the clock. Returns once all due timers and the work they trigger have finished. */
    public void advance(Duration step) throws InterruptedException {
        long end = clock.nanoTime() + step.toNanos();
        do {
            settle();
        } while (clock.advanceToNextTask(end));
        settle();
    }

    /** Waits until the servers are idle. */
    public void settle() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLE_TIMEOUT_SECONDS);
        boolean busy = true;
        while (busy) {
            busy = clock.awaitDue();
            busy |= work.awaitIdle(deadline);
        }
    }

    /** Records the current data and registrations for {@link #reset}, and clears the history as a reset does. */
    public void mark() throws InterruptedException {
        settle();
        Mark now = new Mark(leader().log().snapshot(), clock.wallOffset());
        clearHistory();
        mark = now;
        if (firstMark == null) {
            firstMark = now;
        }
        for (Slot slot : slots) {
            EmbeddedServer running = slot.server;
            slot.markedServices = running == null ? Set.of() : running.services();
        }
    }

    /** Saves the last {@link #mark}, so that {@link #popMark} can return to it after later ones. */
    public void pushMark() {
        savedMarks.push(new SavedMark(
                mark, slots.stream().map(slot -> slot.markedServices).toList()));
    }

    /** Makes the most recently saved mark the last one again. Changes no data. */
    public void popMark() {
        SavedMark saved = savedMarks.poll();
        if (saved == null) {
            throw new IllegalArgumentException("no mark was saved");
        }
        mark = saved.mark();
        for (int index = 0; index < slots.size(); index++) {
            slots.get(index).markedServices = saved.services().get(index);
        }
    }

    /**
     * Restores the data of the last {@link #mark} and removes later registrations. Indexes keep increasing and blocking
     * queries return, so clients see an ordinary change.
     */
    public void reset() throws InterruptedException {
        for (Slot slot : slots) {
            EmbeddedServer running = slot.server;
            if (running != null) {
                running.removeRegistrations(slot.markedServices);
            }
        }
        restore(mark);
    }

    /** Restores the data of the last {@link #mark}, keeping the current registrations. */
    public void resetData() throws InterruptedException {
        restore(mark);
    }

    /** Restores the data of the first {@link #mark}, keeping the current registrations. */
    public void clearData() throws InterruptedException {
        restore(firstMark);
    }

    private void restore(@Nullable Mark to) throws InterruptedException {
        if (to == null) {
            throw new IllegalArgumentException("there is no mark to restore");
        }
        settle();
        to.restore(leader().log(), clock);
        // The restored data lacks later registrations and the current health of earlier ones.
        for (Slot slot : slots) {
            EmbeddedServer running = slot.server;
            if (running != null) {
                running.resume();
            }
        }
        settle();
        clearHistory();
    }

    private void clearHistory() throws InterruptedException {
        historyOrigin = leader().log().snapshot().index();
        for (Slot slot : slots) {
            EmbeddedServer running = slot.server;
            if (running != null) {
                running.beginHistoryAfter(historyOrigin);
            }
        }
    }

    /** Lists the registered instances in the format of {@link Instances}. */
    public String instances() throws InterruptedException {
        return Instances.of(leader().log().snapshot());
    }

    /** Returns the leader, advancing the clock through elections if there is none. */
    private EmbeddedServer leader() throws InterruptedException {
        for (int election = 0; election < MAX_ELECTIONS; election++) {
            for (Slot slot : slots) {
                EmbeddedServer running = slot.server;
                if (running != null && running.isLeader()) {
                    return running;
                }
            }
            advance(ELECTION_TIMEOUT);
        }
        throw new IllegalStateException("no cluster leader: a quorum of servers must be running and connected");
    }

    /** Returns the handler for RPCs from one server to another, or {@code null} if the target is unreachable. */
    @Nullable
    CallHandler callHandler(String from, String to) {
        for (Slot slot : slots) {
            EmbeddedServer server = slot.server;
            if (slot.name.equals(to) && server != null && gossip.canReach(from, to)) {
                return server.callHandler();
            }
        }
        return null;
    }

    /** Returns the nominal RPC address of a server. */
    @Nullable
    ServerAddress address(String id) {
        for (int index = 0; index < slots.size(); index++) {
            if (slots.get(index).id.equals(id)) {
                return new ServerAddress(
                        datacenter,
                        slots.get(index).name,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort(index)),
                        false);
            }
        }
        return null;
    }

    void failed(String message, @Nullable Throwable cause) {
        LOG.atError().setCause(cause).log(message);
    }

    /** Stops all servers. Idempotent. */
    @Override
    public void close() {
        for (int index = 0; index < slots.size(); index++) {
            stop(index);
        }
        clock.close();
    }
}
