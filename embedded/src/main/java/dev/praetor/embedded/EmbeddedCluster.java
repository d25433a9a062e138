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
 * Servers of one datacenter in this JVM, numbered from 0. They share a clock. Used by one thread at a time; what the servers themselves ask may come from any thread.
 */
public final class EmbeddedCluster implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** Nobody listens there: servers of one JVM call each other in memory. */
    private static final int FIRST_SERVER_PORT = 8300;

    private static final int BETWEEN_SERVER_PORTS = 10;

    /** How long the others wait for a leader that is gone. */
    private static final Duration ELECTION = Duration.ofMillis(300);

    /** After so many the servers will not agree on a leader. */
    private static final int ELECTIONS = 10;

    /** Work that lasts longer does not end by itself, such as a request that follows the log. */
    private static final long PATIENCE_SECONDS = 5;

    /** A server that was started once. */
    private static final class Place {
        final String name;
        final String id;
        int port;
        Set<String> marked = Set.of();
        volatile @Nullable EmbeddedServer server;

        Place(String name, String id) {
            this.name = name;
            this.id = id;
        }
    }

    private final PushedTime time = new PushedTime();
    private final Work work = new Work();
    private final MemoryGossip gossip = new MemoryGossip();
    private final LocalCluster consensus;
    private final List<Place> places;
    private final List<String> configuration;
    private volatile String datacenter = "";
    private @Nullable Mark first;
    private @Nullable Mark mark;
    private final Deque<SavedMark> savedMarks = new ArrayDeque<>();

    /** A mark, with the services that each server had then. */
    private record SavedMark(@Nullable Mark mark, List<Set<String>> services) {}

    /**
     * A cluster without any server running.
     *
     * @param servers how many
     * @param configuration fragments in HCL or JSON, for all of them
     */
    public EmbeddedCluster(int servers, List<String> configuration) {
        this.configuration = List.copyOf(configuration);
        this.places = IntStream.range(0, servers)
                .mapToObj(number ->
                        new Place("server-" + number, UUID.randomUUID().toString()))
                .toList();
        this.consensus = new LocalCluster(
                IntStream.range(0, servers)
                        .mapToObj(number -> new Member(places.get(number).id, "127.0.0.1:" + serverPort(number), true))
                        .toList(),
                time,
                time,
                ELECTION);
    }

    private static int serverPort(int number) {
        return FIRST_SERVER_PORT + BETWEEN_SERVER_PORTS * number;
    }

    PushedTime time() {
        return time;
    }

    Work work() {
        return work;
    }

    MemoryGossip gossip() {
        return gossip;
    }

    LocalCluster consensus() {
        return consensus;
    }

    /**
     * Starts a server, or one that was stopped again, which then has its old port and none of its data.
     *
     * @return the port of its HTTP API on 127.0.0.1
     * @throws IllegalArgumentException when the configuration cannot be used, with the reason
     */
    public int start(int number) {
        Place place = places.get(number);
        if (place.server != null) {
            return place.port;
        }
        try {
            RuntimeConfig config = configuration(number, place);
            datacenter = config.node().datacenter();
            EmbeddedServer server = new EmbeddedServer(this, config, place.id);
            place.server = server;
            place.port = server.port();
            return place.port;
        } catch (ConfigException refused) {
            throw new IllegalArgumentException(refused.text(), refused);
        } catch (StartException refused) {
            throw new IllegalArgumentException(refused.text(), refused);
        }
    }

    private RuntimeConfig configuration(int number, Place place) throws ConfigException {
        Map<String, Object> ports = Map.of(
                "http", 1L,
                "dns", -1L,
                "grpc", -1L,
                "grpc_tls", -1L,
                "server", (long) serverPort(number));
        Map<String, Object> own = Map.of(
                "ports",
                ports,
                "node_name",
                place.name,
                "disable_update_check",
                true,
                // A server that is cut off is to come back, not to be forgotten.
                "autopilot",
                Map.of("cleanup_dead_servers", false));
        return ConfigLoader.load(
                        new ConfigSources(true, Map.of(), own, List.of(), "", configuration, List.of(), place.name),
                        new HostAddresses(new LocalHost(List.of(), "")))
                .withHttpPort(place.port);
    }

    /** Stops a server without leaving, as a crash would; without effect on one that does not run. */
    public void stop(int number) {
        Place place = places.get(number);
        EmbeddedServer running = place.server;
        if (running != null) {
            place.server = null;
            running.close();
        }
    }

    /** Cuts a server off from all others; clients still reach it. */
    public void isolate(int number) {
        Place place = places.get(number);
        gossip.cut(place.name, true);
        consensus.isolate(List.of(place.id));
    }

    /** All servers reach each other again. */
    public void heal() {
        places.forEach(place -> gossip.cut(place.name, false));
        consensus.heal();
    }

    /** Pushes the clock ahead; returns when everything that became due has happened, with all that followed from it. */
    public void advance(Duration step) throws InterruptedException {
        long end = time.nanoTime() + step.toNanos();
        do {
            settle();
        } while (time.push(end));
        settle();
    }

    /** Waits until the servers have nothing to do. */
    public void settle() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        boolean busy = true;
        while (busy) {
            busy = time.awaitDue();
            busy |= work.awaitEnd(deadline);
        }
    }

    /** Remembers the present data and what is registered now, for {@link #reset}. */
    public void mark() throws InterruptedException {
        settle();
        Mark now = new Mark(leader().log().snapshot());
        mark = now;
        if (first == null) {
            first = now;
        }
        for (Place place : places) {
            EmbeddedServer running = place.server;
            place.marked = running == null ? Set.of() : running.services();
        }
    }

    /** Saves the last {@link #mark}, so that {@link #popMark} can return to it after later ones. */
    public void pushMark() {
        savedMarks.push(
                new SavedMark(mark, places.stream().map(place -> place.marked).toList()));
    }

    /** Makes the most recently saved mark the last one again. Changes no data. */
    public void popMark() {
        SavedMark saved = savedMarks.poll();
        if (saved == null) {
            throw new IllegalArgumentException("no mark was saved");
        }
        mark = saved.mark();
        for (int number = 0; number < places.size(); number++) {
            places.get(number).marked = saved.services().get(number);
        }
    }

    /**
     * Goes back to the data of the last {@link #mark}, without what clients registered since. Indexes go on rising, and reads that wait are answered, so that clients
     * notice it as any other change.
     */
    public void reset() throws InterruptedException {
        for (Place place : places) {
            EmbeddedServer running = place.server;
            if (running != null) {
                running.removeRegistrations(place.marked);
            }
        }
        restore(mark);
    }

    /** Goes back to the data of the last {@link #mark}, with what is registered now. */
    public void resetData() throws InterruptedException {
        restore(mark);
    }

    /** Goes back to the data of the first {@link #mark}, with what is registered now. */
    public void clearData() throws InterruptedException {
        restore(first);
    }

    private void restore(@Nullable Mark to) throws InterruptedException {
        if (to == null) {
            throw new IllegalArgumentException("nothing was marked to go back to");
        }
        settle();
        to.restore(leader().log());
        // The data has neither later registrations nor the present health of earlier ones.
        for (Place place : places) {
            EmbeddedServer running = place.server;
            if (running != null) {
                running.resume();
            }
        }
        settle();
    }

    /** What is registered, as {@link Instances} writes it. */
    public String instances() throws InterruptedException {
        return Instances.of(leader().log().snapshot());
    }

    /** The leader; elections that are due take place now, by the clock. */
    private EmbeddedServer leader() throws InterruptedException {
        for (int election = 0; election < ELECTIONS; election++) {
            for (Place place : places) {
                EmbeddedServer running = place.server;
                if (running != null && running.leads()) {
                    return running;
                }
            }
            advance(ELECTION);
        }
        throw new IllegalStateException("no server leads: most of them have to run and to reach each other");
    }

    /** Answers the calls of one server to another; {@code null} when it cannot be reached. */
    @Nullable
    CallHandler calls(String from, String to) {
        for (Place place : places) {
            EmbeddedServer server = place.server;
            if (place.name.equals(to) && server != null && gossip.reaches(from, to)) {
                return server.calls();
            }
        }
        return null;
    }

    /** Where a server would be if it had a port. */
    @Nullable
    ServerAddress address(String id) {
        for (int number = 0; number < places.size(); number++) {
            if (places.get(number).id.equals(id)) {
                return new ServerAddress(
                        datacenter,
                        places.get(number).name,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort(number)),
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
        for (int number = 0; number < places.size(); number++) {
            stop(number);
        }
        time.close();
    }
}
