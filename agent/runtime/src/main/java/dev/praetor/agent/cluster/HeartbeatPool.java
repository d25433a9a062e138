package dev.praetor.agent.cluster;

import static dev.praetor.base.Lists.orEmpty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.client.heartbeat.HeartbeatSender;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.KeyringResult;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolException;
import dev.praetor.gossip.PoolListener;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.server.members.HeartbeatMembers;
import dev.praetor.server.members.ServerMember;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the LAN pool on a client agent with {@code gossip_lan.enabled = false}. Its members are this agent and the
 * servers, so its size does not depend on the fleet's. Joining and leaving become heartbeats, and operations that need
 * gossip fail. Thread-safe.
 */
public final class HeartbeatPool implements Pool, HeartbeatSender.Listener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");
    private static final String NO_GOSSIP = "gossip is disabled on this agent";

    /** Long enough to try another server, and short enough not to hold up a shutdown. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(10);

    /** Longer than the servers' check of a restarted agent, with the default timings. */
    private static final Duration ADMISSION_WAIT = Duration.ofSeconds(6);

    private final String datacenter;
    private final AgentDetails agent;
    private final ServerAddresses addresses;
    private final HeartbeatView view;

    /** Owned by {@link #blocking}. */
    private final JoinEntries entries;

    private final Timers timers;
    private final Runnable onFailedRound;

    /** Runs lookups and file writes in order. */
    private final Executor blocking = SerialExecutor.draining("server_addresses", Thread::startVirtualThread);

    private final AtomicBoolean resolving = new AtomicBoolean();
    private final Queue<PendingReply<Integer>> joins = new ConcurrentLinkedQueue<>();
    private final PendingReply<Void> accepted = new PendingReply<>();
    private final PendingReply<Void> left = new PendingReply<>();

    private volatile @Nullable HeartbeatSender sender;
    private volatile Member self;

    private volatile boolean wasMember;
    private volatile String error = "";
    private volatile @Nullable HeartbeatResponse lastResponse;

    @GuardedBy("this")
    private boolean admitted;

    @GuardedBy("this")
    private Consumer<Boolean> onAdmission = _ -> {};

    /** The calls of {@link #firstAdmission} that wait. Null before the first response and once the wait is over. */
    @GuardedBy("this")
    private @Nullable List<PendingReply<Void>> awaitingAdmission;

    // Owned by the sender's executor.
    private List<InetSocketAddress> learned = List.of();

    HeartbeatPool(
            String datacenter,
            AgentDetails agent,
            ServerAddresses addresses,
            PoolListener listener,
            Timers timers,
            Runnable onFailedRound) {
        this.datacenter = datacenter;
        this.agent = agent;
        this.addresses = addresses;
        this.entries =
                new JoinEntries(addresses::resolve, (removed, added) -> sender().replaceConfigured(removed, added));
        this.timers = timers;
        this.onFailedRound = onFailedRound;
        this.view = new HeartbeatView(agent.name(), listener);
        this.self = HeartbeatMembers.of(datacenter, agent);
    }

    /** Starts sending heartbeats, at first to the stored servers. Call once, before {@link #join}. Blocks. */
    public HeartbeatSender start(HeartbeatSender.Transport transport) {
        HeartbeatSender started = new HeartbeatSender(datacenter, agent, transport, this);
        sender = started;
        started.setLearned(addresses.load());
        return started;
    }

    /** Runs an action once a response has shown the agent as a member, even if a join failed before. Call only once. */
    void whenAccepted(Runnable action) {
        accepted.whenDone(_ -> action.run());
    }

    /** Returns why the last round of heartbeats failed, or an empty string if a server has responded since. */
    public String error() {
        return error;
    }

    /** Returns the last response, or null if there is none. */
    public @Nullable HeartbeatResponse lastResponse() {
        return lastResponse;
    }

    /**
     * Tells one listener whether this process may change its node in the catalog, now and after each change. It may not
     * while the leader does not track it, because nothing would remove its services if it died, or while it may be a
     * clone. The listener must not block.
     */
    public synchronized void followAdmission(Consumer<Boolean> listener) {
        onAdmission = listener;
        listener.accept(admitted);
    }

    /**
     * Succeeds at once, except in the few seconds in which the servers admit a new process. A registration waits for this,
     * because its caller may expect the service in the catalog right afterwards.
     */
    public synchronized Reply<Void> firstAdmission() {
        PendingReply<Void> reply = new PendingReply<>();
        if (awaitingAdmission == null) {
            reply.complete(Outcome.done());
        } else {
            awaitingAdmission.add(reply);
        }
        return reply;
    }

    private synchronized void beginAdmissionWait() {
        awaitingAdmission = new ArrayList<>();
        timers.schedule(ADMISSION_WAIT, this::endAdmissionWait);
    }

    private void endAdmissionWait() {
        List<PendingReply<Void>> waiting;
        synchronized (this) {
            waiting = orEmpty(awaitingAdmission);
            awaitingAdmission = null;
        }
        waiting.forEach(reply -> reply.complete(Outcome.done()));
    }

    private synchronized void setAdmitted(boolean changed) {
        if (admitted != changed) {
            admitted = changed;
            onAdmission.accept(changed);
        }
    }

    @Override
    public void responded(HeartbeatResponse response) {
        error = "";
        warnAboutToken(response);
        if (lastResponse == null) {
            beginAdmissionWait();
        }
        lastResponse = response;
        setAdmitted(response.admits());
        if (response.admits()) {
            endAdmissionWait();
        }
        view.update(response);
        if (response.servers() != null) {
            learn();
        }
        boolean isMember = response.status() == HeartbeatAgent.ALIVE || response.status() == HeartbeatAgent.FAILED;
        if (self.status() == MemberStatus.LEAVING && !isMember) {
            finishLeave();
        } else if (response.status() == HeartbeatAgent.ALIVE) {
            wasMember = true;
            completeJoins(new Outcome.Success<>(1));
            accepted.complete(Outcome.done());
        }
    }

    private void warnAboutToken(HeartbeatResponse response) {
        HeartbeatResponse previous = lastResponse;
        if (!response.tokenError().isEmpty()
                && (previous == null || previous.tokenError().isEmpty())) {
            LOG.atWarn()
                    .addKeyValue("error", response.tokenError())
                    .addKeyValue(
                            "fails_in", GoDuration.format(response.tokenGrace().truncatedTo(ChronoUnit.SECONDS)))
                    .log("the servers reject the agent token; set a valid one, or this node will fail");
        }
    }

    private void learn() {
        List<InetSocketAddress> latest = view.servers().stream()
                .map(ServerMember::of)
                .filter(Objects::nonNull)
                .map(ServerMember::address)
                .toList();
        if (!latest.isEmpty() && !latest.equals(learned)) {
            learned = latest;
            sender().setLearned(latest);
            blocking.execute(() -> addresses.store(latest));
        }
    }

    @Override
    public void failed(String reason) {
        if (!isSameCause(reason, error)) {
            LOG.atError().addKeyValue("error", reason).log("no server accepts this agent's heartbeats; retrying");
        }
        error = reason;
        setAdmitted(false);
        endAdmissionWait();
        onFailedRound.run();
        view.disconnected();
        completeJoins(new Outcome.Failure<>(new PoolException(reason)));
        if (self.status() == MemberStatus.LEAVING) {
            left.fail(new PoolException(reason));
            finishLeave();
        } else {
            interrupted();
        }
    }

    @Override
    public void interrupted() {
        if (resolving.compareAndSet(false, true)) {
            blocking.execute(() -> {
                resolving.set(false);
                entries.refresh();
            });
        }
    }

    /** Ignores the addresses and ports, which differ from round to round. */
    private static boolean isSameCause(String one, String other) {
        return one.replaceAll("[0-9]", "").equals(other.replaceAll("[0-9]", ""));
    }

    private void completeJoins(Outcome<Integer> outcome) {
        for (PendingReply<Integer> join = joins.poll(); join != null; join = joins.poll()) {
            join.complete(outcome);
        }
    }

    /**
     * Adds to the addresses that the agent tries. Succeeds with the next response that shows the agent as a member, and
     * fails if a round of attempts ends without one. The agent keeps trying either way.
     */
    @Override
    public Reply<Integer> join(List<String> targets, boolean ignoreOldEvents) {
        if (sender == null || self.status() != MemberStatus.ALIVE) {
            return Reply.failed(new PoolException("the agent cannot join while it starts, or after it has left"));
        }
        PendingReply<Integer> joined = new PendingReply<>();
        // The first attempt may end before the lookup's result is handled, so the join must already be waiting.
        return Reply.by(blocking, () -> entries.add(targets, () -> joins.add(joined)))
                .then(resolved -> resolved.addresses().isEmpty()
                        ? Reply.failed(new PoolException(String.join("; ", resolved.errors())))
                        : joined);
    }

    /** Call only once. */
    @Override
    public Reply<Void> leave() {
        self = self.with(MemberStatus.LEAVING);
        if (sender == null || (!wasMember && view.servers().isEmpty())) {
            finishLeave();
            return left;
        }
        sender().leave();
        timers.schedule(
                LEAVE_TIMEOUT,
                () -> left.fail(new PoolException("timed out waiting for the leader to record the leave")));
        return left;
    }

    private void finishLeave() {
        self = self.with(MemberStatus.LEFT);
        close();
        left.complete(Outcome.done());
    }

    private HeartbeatSender sender() {
        return Objects.requireNonNull(sender);
    }

    @Override
    public Member self() {
        return self;
    }

    @Override
    public List<Member> members() {
        return Stream.concat(Stream.of(self), view.servers().stream()).toList();
    }

    /** Counts the whole datacenter, because the agent spaces its periodic work by that number. */
    @Override
    public int aliveMembers() {
        return sender == null ? 1 : Math.max(1, sender().members());
    }

    @Override
    public Map<String, String> stats() {
        return Map.of(
                "members",
                Integer.toString(aliveMembers()),
                "event_time",
                Long.toUnsignedString(view.eventTime()),
                "encrypted",
                "false",
                "gossip",
                "false");
    }

    @Override
    public void setVisible(boolean visible) {}

    /** Only servers can do this for an agent without gossip. */
    @Override
    public Reply<Boolean> forceLeave(String name, boolean prune) {
        return Reply.of(false);
    }

    @Override
    public Reply<Duration> timeUntilReaped(String name) {
        return Reply.of(Duration.ZERO);
    }

    @Override
    public Reply<Void> event(String name, byte[] payload, boolean coalesce) {
        return unsupported();
    }

    @Override
    public Reply<Void> tags(Map<String, String> tags) {
        return unsupported();
    }

    @Override
    public Coord coordinate() {
        throw new PoolException(NO_GOSSIP);
    }

    @Override
    public @Nullable Coord coordinate(String name) {
        return null;
    }

    @Override
    public Reply<KeyringResult> installKey(String key, int relayFactor) {
        return unsupported();
    }

    @Override
    public Reply<KeyringResult> useKey(String key, int relayFactor) {
        return unsupported();
    }

    @Override
    public Reply<KeyringResult> removeKey(String key, int relayFactor) {
        return unsupported();
    }

    @Override
    public Reply<KeyringResult> listKeys(int relayFactor) {
        return unsupported();
    }

    @Override
    public boolean encrypted() {
        return false;
    }

    private static <T> Reply<T> unsupported() {
        return Reply.failed(new PoolException(NO_GOSSIP));
    }

    @Override
    public void close() {
        if (sender != null) {
            sender().close();
        }
    }
}
