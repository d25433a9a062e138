package dev.praetor.agent.client.heartbeat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.EventCursor;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.HeartbeatResponseCodec;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.rpc.select.ServerChoice;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps an agent without gossip attached to a server, and sends the agent's other RPCs to the same one.
 *
 * <p>One heartbeat is always in flight, because the server holds it until the next is due. When it fails, or the server
 * says that it has no leader, the agent tries the next address. If the list is long, attempts at silent addresses overlap,
 * and the first response ends the others. Other RPCs follow only once a server has responded.
 *
 * <p>The methods are thread-safe. The state is owned by a serial executor, which also runs the listener. The class is
 * long because heartbeats, attempts and the choice of a server all change that state.
 */
public final class HeartbeatSender implements ServerChoice, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    /** The first pause after every address has failed. It doubles up to the heartbeat interval. */
    private static final Duration MIN_BACKOFF = Duration.ofMillis(250);

    /** When a server dies, its agents spread their reconnects over this time per member, up to the heartbeat interval. */
    private static final Duration SPREAD_PER_MEMBER = Duration.ofMillis(1);

    /** In a larger datacenter, only about this many agents move to another server in each round of rebalancing. */
    private static final int MAX_MOVES = 1000;

    /** Most configured addresses beyond these are those of former servers, and each delays the detection of an outage. */
    private static final int MAX_CONFIGURED_ALTERNATIVES = 4;

    private static final String NO_SERVERS = "No known Consul servers";

    private enum State {
        /** No address is known. */
        IDLE,
        /** Tries one address after another with heartbeats that a server responds to at once, and pauses between rounds. */
        CONNECTING,
        /** The current server holds a heartbeat. A failure, a move or a leave leads back to {@code CONNECTING}. */
        ATTACHED,
        CLOSED
    }

    /** Must not block. */
    public interface Listener {
        void responded(HeartbeatResponse response);

        /** Called at the first failure after a response, when the configured addresses may be out of date. */
        default void interrupted() {}

        /** Called after each round in which no address worked. */
        void failed(String reason);
    }

    /**
     * What the agent needs to reach servers.
     *
     * @param onFailure called for each other RPC that finds no server, no response or no leader
     */
    public record Transport(
            CallClient calls,
            Supplier<String> token,
            Clock clock,
            Timers timers,
            RandomGenerator random,
            Runnable onFailure) {}

    private final String datacenter;
    private final AgentDetails agent;
    private final Transport transport;
    private final PeerClient client;
    private final Listener listener;
    private final Executor executor = SerialExecutor.draining("heartbeat", Runnable::run);
    private final ServerCandidates candidates;
    private final String processSecret = UUID.randomUUID().toString();

    /** The server that last responded. {@link #prefer} also sets it, because its caller retries a request at once. */
    private volatile @Nullable ServerAddress current;

    /** Whether no server responded in the last round, not even with an error. */
    private volatile boolean unreachable;

    private volatile List<InetSocketAddress> learned = List.of();
    private volatile List<InetSocketAddress> configured = List.of();
    private volatile HeartbeatResponse lastResponse = HeartbeatResponseCodec.ZERO;
    private final AtomicLong generation = new AtomicLong();

    private State state = State.IDLE;
    private HeartbeatTimings timings = HeartbeatTimings.DEFAULT;
    private @Nullable Long firstResponseAt;
    private long lastResponseAt;

    private final Map<InetSocketAddress, Reply<HeartbeatResponse>> inFlight = new HashMap<>();

    /** Starts the next attempt. */
    private Timers.Timeout timer = () -> {};

    private long attempt;
    private int failures;
    private int rounds;

    /** The error to report for this round. A server's rejection says more than a failed dial. */
    private String reason = "";

    private boolean rejected;
    private boolean leaving;

    /** Does nothing until it has an address. */
    public HeartbeatSender(String datacenter, AgentDetails agent, Transport transport, Listener listener) {
        this.datacenter = datacenter;
        this.agent = agent;
        this.transport = transport;
        this.client = new PeerClient(transport.calls());
        this.listener = listener;
        this.candidates = new ServerCandidates(transport.random());
    }

    /** Adds addresses from the configuration, each of a server's port or of a load balancer. */
    public void addConfigured(List<InetSocketAddress> addresses) {
        replaceConfigured(List.of(), addresses);
    }

    /** Like {@link #addConfigured}, and also removes the addresses that a name no longer has. */
    public void replaceConfigured(List<InetSocketAddress> removed, List<InetSocketAddress> added) {
        executor.execute(() -> {
            candidates.removeConfigured(removed);
            candidates.addConfigured(added);
            addressesChanged();
        });
    }

    /** Replaces the addresses that the servers advertise. */
    public void setLearned(List<InetSocketAddress> addresses) {
        executor.execute(() -> {
            candidates.setLearned(addresses);
            addressesChanged();
        });
    }

    private void addressesChanged() {
        learned = candidates.learned();
        configured = candidates.configured();
        if (state == State.IDLE) {
            tryNext();
        }
    }

    /** Asks to leave from now on. The listener sees in the responses when that has happened. */
    public void leave() {
        executor.execute(() -> {
            leaving = true;
            ServerAddress server = current;
            if (server != null && failures == 0) {
                send(server, false);
            }
        });
    }

    /** Does nothing if the next attempt must wait for one in flight, whose failure calls this again. */
    private void tryNext() {
        int size = candidates.size();
        state = size == 0 && inFlight.isEmpty() ? State.IDLE : State.CONNECTING;
        if (size == 0 || failures % size + inFlight.size() >= size) {
            return;
        }
        InetSocketAddress address = candidates.next(inFlight.keySet());
        if (address == null) {
            return;
        }
        call(serverAt(address), false);
        Duration stagger = candidates.stagger(timings);
        if (stagger.compareTo(timings.patience()) < 0) {
            tryNextAfter(stagger);
        }
    }

    private void tryNextAfter(Duration pause) {
        timer.cancel();
        long number = attempt;
        timer = transport.timers().schedule(pause, () -> ifCurrent(number, this::tryNext));
    }

    /** A server has one address however it was found, so that all calls share its connection. */
    private ServerAddress serverAt(InetSocketAddress address) {
        return new ServerAddress(datacenter, "server", address, true);
    }

    /** @param held whether the server may hold the call; otherwise a frozen server is noticed sooner */
    private void send(ServerAddress server, boolean held) {
        nextAttempt();
        call(server, held);
    }

    private void call(ServerAddress server, boolean held) {
        if (state == State.CLOSED) {
            return;
        }
        state = held ? State.ATTACHED : State.CONNECTING;
        long number = attempt;
        HeartbeatRequest request = new HeartbeatRequest(
                datacenter,
                agent,
                leaving,
                lastResponse.serversHash(),
                held ? lastResponse.cursor() : EventCursor.NONE,
                lookback(),
                processSecret,
                lastResponse.admits() ? lastResponse.statusIndex() : 0,
                lastResponse.voucher(),
                new WriteRequest(transport.token().get()));
        Duration timeout = held ? timings.overdue() : timings.patience();
        long deadline = transport.clock().nanoTime() + timeout.toNanos();
        Reply<HeartbeatResponse> reply =
                Reply.defer(() -> client.call(server, HeartbeatMethods.HEARTBEAT, request, timeout));
        inFlight.put(server.address(), reply);
        reply.whenDone(outcome -> ifCurrent(number, () -> {
            switch (outcome) {
                case Outcome.Success<HeartbeatResponse>(HeartbeatResponse response) ->
                    responded(server, response, held);
                case Outcome.Failure<HeartbeatResponse>(Throwable cause) ->
                    attemptFailed(server, cause, transport.clock().nanoTime() - deadline >= 0);
            }
        }));
    }

    /** Ends the calls and the pause that are in progress. */
    private long nextAttempt() {
        inFlight.values().forEach(Reply::cancel);
        inFlight.clear();
        timer.cancel();
        return ++attempt;
    }

    private void ifCurrent(long number, Runnable step) {
        executor.execute(() -> {
            if (number == attempt) {
                step.run();
            }
        });
    }

    /** Covers the time since the last response and the delay of gossip between servers, but not the time before joining. */
    private Duration lookback() {
        long now = transport.clock().nanoTime();
        return firstResponseAt == null
                ? Duration.ZERO
                : Duration.ofNanos(Math.min(
                        now - firstResponseAt,
                        now - lastResponseAt + timings.patience().toNanos()));
    }

    private void responded(ServerAddress server, HeartbeatResponse response, boolean held) {
        if (!held) {
            LOG.atLevel(current == null || failures > 0 ? Level.INFO : Level.DEBUG)
                    .addKeyValue("server", server.hostAndPort())
                    .log("sending heartbeats to server");
        }
        current = server;
        unreachable = false;
        rejected = false;
        failures = 0;
        rounds = 0;
        reason = "";
        lastResponse = response;
        timings = new HeartbeatTimings(response.timeout());
        lastResponseAt = transport.clock().nanoTime();
        firstResponseAt = firstResponseAt == null ? lastResponseAt : firstResponseAt;
        long number = nextAttempt();
        Tasks.run("heartbeat_listener", () -> listener.responded(response));
        // The listener's calls, which may change the learned addresses, run first.
        ifCurrent(number, () -> {
            candidates.worked(server.address());
            if (response.cutOff() && held) {
                leaveLoadBalancer(server);
                tryNext();
            } else {
                send(server, true);
            }
        });
    }

    /** Only a new connection can reach another server at the same address. */
    private void leaveLoadBalancer(ServerAddress server) {
        if (!candidates.isLearned(server.address())) {
            disconnect(server);
        }
    }

    private void disconnect(ServerAddress server) {
        transport.calls().disconnect(server);
        if (server.equals(current)) {
            generation.incrementAndGet();
        }
    }

    private void attemptFailed(ServerAddress server, Throwable cause, boolean timedOut) {
        if (cause instanceof CallFailedException failure && failure.sent()) {
            // The connection may lead nowhere, as after a NAT has forgotten it.
            disconnect(server);
        } else {
            leaveLoadBalancer(server);
        }
        if (ErrorCode.of(cause).isDenial()) {
            // Setting a better token through the API needs a server that can resolve the caller's own.
            current = server;
        }
        rejected |= cause instanceof RemoteException;
        if (cause instanceof RemoteException || reason.isEmpty()) {
            reason = server.hostAndPort() + ": " + explain(cause);
        }
        LOG.atDebug()
                .addKeyValue("server", server.hostAndPort())
                .addKeyValue("error", cause.getMessage())
                .log("heartbeat failed");
        inFlight.remove(server.address());
        state = State.CONNECTING;
        if (++failures == 1) {
            Tasks.run("heartbeat_listener", listener::interrupted);
        }
        // Timeouts are spread over the interval anyway, but all agents notice a closed connection at once.
        Duration pause = failures == 1 && !timedOut ? jitter(SPREAD_PER_MEMBER.multipliedBy(members())) : Duration.ZERO;
        if (failures % Math.max(1, candidates.size()) == 0) {
            nextAttempt();
            pause = pause.plus(endRound());
        }
        tryNextAfter(pause);
    }

    private static String explain(Throwable cause) {
        ErrorCode code = ErrorCode.of(cause);
        if (code == ErrorCode.UNKNOWN_METHOD) {
            return "the server does not support agents without gossip; migrate the servers to Praetor,"
                    + " or set gossip_lan.enabled = true";
        }
        return cause.getMessage()
                + (code.isDenial()
                        ? "; heartbeats need this node's certificate, or an agent token with node:write on it. If the"
                                + " machine was cloned, delete the node-id file in its data directory"
                        : "");
    }

    /** Returns the pause before the next round. It stays well below the expiry time, which restarts with the servers. */
    private Duration endRound() {
        String error = reason;
        unreachable = !rejected;
        rejected = false;
        reason = "";
        Tasks.run("heartbeat_listener", () -> listener.failed(error));
        return jitter(new Backoff(MIN_BACKOFF, timings.interval()).exact(++rounds))
                .plus(MIN_BACKOFF);
    }

    private Duration jitter(Duration limit) {
        return Duration.ofNanos(transport
                .random()
                .nextLong(Math.clamp(limit.toNanos(), 1, timings.interval().toNanos())));
    }

    /** Returns 0 before the first response. */
    @Override
    public int members() {
        return lastResponse.members();
    }

    @Override
    public ServerAddress server() {
        ServerAddress server = current;
        if (server != null && !unreachable) {
            return server;
        }
        transport.onFailure().run();
        // During an outage only the heartbeats dial, so that their backoff protects the servers that return.
        throw server == null ? new RpcException(NO_SERVERS) : new TryAgainException(NO_SERVERS);
    }

    @Override
    public @Nullable ServerAddress current() {
        return unreachable ? null : current;
    }

    @Override
    public boolean isLoadBalancer(ServerAddress server) {
        return !learned.contains(server.address());
    }

    @Override
    public void reconnect(ServerAddress server) {
        disconnect(server);
        executor.execute(() -> {
            // Other attempts must be left to fail, or the sender would never try or resolve another address.
            if (state == State.ATTACHED && inFlight.containsKey(server.address())) {
                send(server, false);
            }
        });
    }

    @Override
    public boolean spreadsReconnects() {
        return true;
    }

    @Override
    public long generation() {
        return generation.get();
    }

    @Override
    public void failed(ServerAddress server, String method, String reason) {
        transport.onFailure().run();
    }

    /** Empty after a round without a response: from then on only the heartbeats dial, and {@link #server} shows when one works. */
    @Override
    public List<ServerAddress> alternatives() {
        if (current == null || unreachable) {
            return List.of();
        }
        return Stream.concat(learned.stream(), configured.stream().limit(MAX_CONFIGURED_ALTERNATIVES))
                .map(this::serverAt)
                .toList();
    }

    @Override
    public List<ServerAddress> shuffled() {
        List<ServerAddress> servers = new ArrayList<>();
        if (transport.random().nextInt(Math.max(1, members())) < MAX_MOVES) {
            learned.forEach(address -> servers.add(serverAt(address)));
            Collections.shuffle(servers, transport.random());
        }
        // The agent stays where it is, such as behind a load balancer, if no other address responds.
        Optional.ofNullable(current).ifPresent(servers::add);
        return servers;
    }

    @Override
    public void prefer(ServerAddress server) {
        ServerAddress previous = current;
        // An agent that no server has accepted, as after a name conflict, must not start to send other RPCs.
        if (previous != null && !previous.equals(server)) {
            current = server;
            executor.execute(() -> send(server, false));
        }
    }

    /** Stops without leaving. Idempotent. */
    @Override
    public void close() {
        executor.execute(() -> {
            state = State.CLOSED;
            nextAttempt();
        });
    }
}
