package dev.praetor.rpc.select;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The server selector for one datacenter. It watches every server that has waiting calls, and moves them when another
 * server is better. The methods are thread-safe, and the decisions run on a serial executor.
 */
public final class ServerHealth implements Destination, ServerRebalancer.Servers, AutoCloseable {

    /**
     * The parts of the agent that the checks use.
     *
     * @param executor runs the calls that move
     * @param onSwitch called when the agent leaves its current server
     */
    public record Context(
            Network network, Clock clock, Timers timers, Executor executor, RandomGenerator random, Runnable onSwitch) {

        Logger log() {
            return LoggerFactory.getLogger(network == Network.LAN ? "agent.client" : "agent.server.rpc");
        }
    }

    /** Why no server of the datacenter is usable. The package's design note has the rules. */
    private enum Outage {
        NONE,
        LEADERLESS,
        REFUSED,
        SILENT,
        UNREACHABLE
    }

    private record Verdict(Outage outage, long until) {}

    final Probe probe;
    final Logger log;
    private final ServerChoice servers;
    private final Context context;
    private final Pacing pacing;
    private final long origin;
    private final Executor serial = SerialExecutor.draining("server_health", Runnable::run);
    private final Map<ServerAddress, WatchedServer> watched = new ConcurrentHashMap<>();
    private final WaitingCalls endedByOutage;
    private final Detours detours;

    /** When a search last got a response, or only refusals. */
    private long heardAt;

    private volatile Verdict verdict = new Verdict(Outage.NONE, 0);
    private volatile long provenAt;
    private volatile boolean closed;

    public ServerHealth(ServerChoice servers, Probe probe, Context context) {
        this.servers = servers;
        this.probe = probe;
        this.context = context;
        log = context.log();
        endedByOutage = new WaitingCalls(context.executor());
        pacing = new Pacing(context.network(), servers, context.random());
        detours = new Detours(servers, probe, context, (from, to) -> switched(from, to, "is cut off or at its limit"));
        origin = context.clock().nanoTime();
    }

    @Override
    public ServerAddress server() {
        return servers.server();
    }

    @Override
    public long generation() {
        return servers.generation();
    }

    @Override
    public boolean isLoadBalancer(ServerAddress server) {
        return servers.isLoadBalancer(server);
    }

    @Override
    public void failed(ServerAddress server, String method, String reason) {
        // A server reports another datacenter's outage to its callers, and would otherwise log each of their requests.
        log.atLevel(context.network() == Network.LAN ? Level.ERROR : Level.DEBUG)
                .addKeyValue("method", method)
                .addKeyValue("server", server.hostAndPort())
                .addKeyValue("error", reason)
                .log("RPC failed to server");
        servers.failed(server, method, reason);
        detours.failed(server);
        if (server.equals(servers.current())) {
            watch(server).callFailed();
        }
    }

    @Override
    public void dialFailed(ServerAddress server) {
        // Behind a load balancer, the dial may have led to another server than the open connection does.
        if (server.equals(servers.current()) && !isLoadBalancer(server)) {
            watch(server).dialFailed();
        }
    }

    @Override
    public Reply<Optional<ServerAddress>> substitute(ServerAddress rejecting, Rejection rejection) {
        return closed ? Reply.of(Optional.empty()) : detours.substitute(rejecting, rejection);
    }

    @Override
    public <T> Reply<T> track(ServerAddress server, SentCall<T> call) {
        return watch(server).track(call);
    }

    /** Returns whether any server responds, usually within a second or two. Never fails. */
    public Reply<Boolean> anyResponds() {
        ServerAddress current = servers.current();
        return current == null ? Reply.of(false) : watch(current).anyResponds();
    }

    /** Returns whether the datacenter has just been found to be down, so that a retry would fail too. */
    public boolean isDown() {
        Outage outage = outage();
        return servers.current() == null || (outage != Outage.NONE && outage != Outage.LEADERLESS);
    }

    /** Returns whether no server has responded since rebalancing found none. As in Consul, requests then fail without dialing. */
    public boolean isUnreachable() {
        return outage() == Outage.UNREACHABLE;
    }

    /** Returns whether the local datacenter has had no leader for longer than an election takes. */
    public boolean isLeaderless() {
        return outage() == Outage.LEADERLESS && now() - provenAt >= ServerWatch.GONE.toNanos();
    }

    private Outage outage() {
        Verdict last = verdict;
        return now() < last.until() ? last.outage() : Outage.NONE;
    }

    /**
     * Makes a call that fails with {@link CallFailedException} if all servers stay silent. If another datacenter is already known to
     * be silent, only the probes are sent, so that its callers do not pile up.
     */
    public <T> Reply<T> failIfSilent(Supplier<Reply<T>> call) {
        ServerAddress current =
                outage() == Outage.SILENT && context.network() == Network.WAN ? servers.current() : null;
        if (current == null) {
            return endedByOutage.add(new SentCall<>(call.get(), false, false, null), 0, _ -> {});
        }
        watch(current).callFailed();
        return Reply.failed(silence(current.datacenter()));
    }

    private static CallFailedException silence(String datacenter) {
        return new CallFailedException("no server of datacenter " + datacenter + " responds", true, null);
    }

    /** Notes that a search got a response. Call on the serial executor. */
    void reached() {
        heardAt = now();
        if (outage() != Outage.LEADERLESS) {
            conclude(Outage.NONE, 0, "a server has responded");
        }
    }

    /** Notes a sign of life from outside a search, such as a server that has joined. */
    public void heard() {
        execute(this::reached);
    }

    @Override
    public void noneResponded() {
        if (context.network() == Network.WAN) {
            execute(() -> conclude(Outage.UNREACHABLE, ServerWatch.NEVER, "no server responded to rebalancing"));
        }
    }

    /** See {@link ServerWatch.Actions#leaderless}. Call on the serial executor. */
    void leaderless() {
        if (context.network() == Network.LAN) {
            found(Outage.LEADERLESS);
        }
    }

    /** Records a search's verdict, which outlasts the next search. */
    private void found(Outage outage) {
        if (!isUnreachable()) {
            conclude(outage, now() + ServerWatch.GONE.toNanos(), "a search found no usable server");
        }
    }

    private void conclude(Outage outage, long until, String reason) {
        if (outage != verdict.outage() && log.isDebugEnabled()) {
            ServerAddress current = servers.current();
            log.atDebug()
                    .addKeyValue("datacenter", current == null ? "" : current.datacenter())
                    .addKeyValue("from", verdict.outage())
                    .addKeyValue("to", outage)
                    .addKeyValue("reason", reason)
                    .log("server outage changed state");
        }
        verdict = new Verdict(outage, until);
    }

    /** See {@link ServerWatch.Actions#down}. Call on the serial executor. */
    void down(String datacenter, boolean foundSilent) {
        // Only a response ends a silence. A probe also fails when the dial that it has joined times out.
        boolean isSilent = foundSilent || outage() == Outage.SILENT;
        if (!isSilent) {
            heardAt = now();
        } else if (now() - Math.max(heardAt, provenAt) < ServerWatch.GONE.toNanos()) {
            return;
        }
        found(isSilent ? Outage.SILENT : Outage.REFUSED);
        if (isSilent) {
            endedByOutage.failUnrepeatable(silence(datacenter));
        }
    }

    private WatchedServer watch(ServerAddress server) {
        WatchedServer known = watched.get(server);
        return known != null && !known.isSuperseded()
                ? known
                : watched.compute(
                        server,
                        (_, old) -> old != null && !old.isSuperseded()
                                ? old
                                : new WatchedServer(this, server, generation(), pacing, context.executor()));
    }

    @Override
    public List<ServerAddress> shuffled() {
        return servers.shuffled();
    }

    /** Rebalances, unless the server has lost the leader. */
    @Override
    public void prefer(ServerAddress server) {
        heard();
        if (!server.equals(servers.current())) {
            probe.examine(server, true, (shown, _) -> {
                if (shown == Condition.USABLE) {
                    log.atDebug()
                            .addKeyValue("to", server.hostAndPort())
                            .log("switching to another server to rebalance");
                    servers.prefer(server);
                }
            });
        }
    }

    /** Stops the checks. The calls are left to their connections. */
    @Override
    public void close() {
        closed = true;
    }

    long now() {
        return context.clock().nanoTime() - origin;
    }

    /** Notes a response from the leader through any server, and returns its time. */
    long proven() {
        long now = now();
        provenAt = now;
        return now;
    }

    long provenAt() {
        return provenAt;
    }

    void execute(Runnable task) {
        if (!closed) {
            serial.execute(task);
        }
    }

    Timers.Timeout schedule(Duration delay, Runnable task) {
        return context.timers().schedule(delay, task);
    }

    /** Returns the servers that could take over, starting with the current one. Call on the serial executor. */
    List<ServerAddress> candidatesFor(WatchedServer suspect) {
        ServerAddress current = servers.current();
        if (current == null) {
            return List.of();
        }
        if (isCurrent(suspect) && isLoadBalancer(current)) {
            servers.reconnect(current);
            suspect.reconnected();
            // A handshake costs as much as a switch, even if it leads to no better server.
            pacing.switched(now());
        }
        Set<ServerAddress> ordered = new LinkedHashSet<>(List.of(current));
        ordered.addAll(servers.alternatives());
        if (!suspect.isSuperseded()) {
            ordered.remove(suspect.server());
        }
        return List.copyOf(ordered);
    }

    private boolean isCurrent(WatchedServer server) {
        return !server.isSuperseded() && server.server().equals(servers.current());
    }

    /**
     * Sends new calls to a better server. Call on the serial executor.
     *
     * @param reconnected whether the suspect was current until its own search replaced its connection
     */
    void replace(WatchedServer suspect, ServerAddress better, boolean reconnected) {
        boolean wasCurrent = isCurrent(suspect);
        servers.prefer(better);
        detours.failed(suspect.server());
        if (wasCurrent) {
            pacing.switched(now());
        }
        if (wasCurrent || reconnected) {
            switched(suspect.server(), better, "does not respond or has lost the leader");
        }
    }

    private void switched(ServerAddress from, ServerAddress to, String reason) {
        context.onSwitch().run();
        log.atWarn()
                .addKeyValue("from", from.hostAndPort())
                .addKeyValue("to", to.hostAndPort())
                .log("switching to another server, because this one " + reason);
    }

    /** Forgets a server that has no waiting calls, unless it is the current one. */
    void idle(WatchedServer server) {
        if (!isCurrent(server)) {
            watched.remove(server.server(), server);
        }
    }
}
