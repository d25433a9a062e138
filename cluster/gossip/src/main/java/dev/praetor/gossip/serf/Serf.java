package dev.praetor.gossip.serf;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.gossip.KeyringResult;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolException;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.coordinate.CoordinateCache;
import dev.praetor.gossip.swim.Delegate;
import dev.praetor.gossip.swim.Membership;
import dev.praetor.gossip.swim.PoolThread;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires up the serf components of one pool and runs their periodic tasks. May be created on any thread. After
 * {@link #start} it is confined to the pool's thread, except where noted.
 */
final class Serf {

    private static final Duration STATS_INTERVAL = Duration.ofMillis(500);

    /** A node that is alone in its pool has nobody to send to, so its queues are sampled less often. */
    private static final Duration LONE_STATS_INTERVAL = Duration.ofSeconds(5);

    private final SerfContext core;
    private final Intents intents;
    private final UserEvents events;
    private final Queries queries;
    private final Joins joins;
    private final SerfLeave leaver;
    private final Reaper reaper;
    private final RecentIntents recent;
    private final RejoinLog rejoinLog;
    private final CoordinateCache coordinates;
    private final SerfDelegate delegate;
    private final Map<String, String> previousMembers;
    private final @Nullable Keyring keyring;
    private final KeyringResponders localKeys;
    private volatile Map<String, String> queueStats = Map.of();

    /**
     * Creates the components and reads the snapshot. Blocks.
     *
     * @param keyring {@code null} if encryption is disabled
     * @param listener called on the pool's thread
     * @param quit closes the pool; runs on the pool's thread when this member must shut down
     * @throws IOException if the snapshot cannot be read or written
     * @throws PoolException if the tags are too long
     */
    Serf(SerfSettings settings, @Nullable Keyring keyring, PoolRuntime runtime, PoolListener listener, Runnable quit)
            throws IOException {
        PoolThread thread = runtime.thread();
        SerfMetrics metrics = runtime.metrics();
        if (Tags.encode(settings.tags()).length > Tags.LIMIT) {
            throw new PoolException(Tags.TOO_LONG);
        }
        Logger log = LoggerFactory.getLogger(settings.logger());
        LamportClock clock = new LamportClock();
        LamportClock eventClock = new LamportClock();
        LamportClock queryClock = new LamportClock();
        Path path = settings.snapshot();
        RejoinFile file = path == null ? null : new RejoinFile(path);
        RejoinState rejoinState =
                RejoinState.replay(file == null || path == null ? "" : read(file, path), settings.rejoinAfterLeave());
        previousMembers = new LinkedHashMap<>(rejoinState.alive());
        clock.witness(rejoinState.clock());
        eventClock.witness(rejoinState.eventClock());
        queryClock.witness(rejoinState.queryClock());
        rejoinLog = new RejoinLog(
                rejoinState,
                file == null ? 0 : file.size(),
                clock,
                settings.rejoinAfterLeave(),
                file == null ? null : new RejoinWriter(file, runtime.disk(), metrics, log),
                thread);
        Announcer announcer = new Announcer(rejoinLog, listener, log);
        core = new SerfContext(settings, thread, runtime.random(), metrics, log, clock, announcer);
        coordinates = new CoordinateCache(settings.name(), runtime.random(), log);
        recent = new RecentIntents();
        reaper = new Reaper(core, coordinates);
        intents = new Intents(core, recent, reaper);
        events = new UserEvents(core, eventClock, rejoinState.eventClock() + 1);
        Relays relays = new Relays(core);
        queries = new Queries(core, queryClock, relays, rejoinLog, rejoinState.queryClock() + 1);
        StateExchange exchange = new StateExchange(core, intents, events, queries);
        joins = new Joins(core, intents, exchange);
        leaver = new SerfLeave(core, intents, rejoinLog);
        NameConflicts conflicts = new NameConflicts(core, queries, quit);
        conflicts.register();
        Path keys = settings.keyringFile();
        KeyringFile keyringFile = keys == null ? null : new KeyringFile(keys);
        localKeys = new KeyringResponders(core, queries, keyring, keyringFile, runtime.disk());
        localKeys.register();
        this.keyring = keyring;
        delegate = new SerfDelegate(
                core,
                intents,
                events,
                queries,
                relays,
                exchange,
                new NodeEventHandler(core, recent),
                conflicts,
                coordinates);
    }

    private static String read(RejoinFile file, Path path) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null) {
            DurableFile.createDirectories(directory);
        }
        String text = file.read();
        file.append("", false);
        return text;
    }

    /** Returns the delegate for memberlist. */
    Delegate delegate() {
        return delegate;
    }

    /** Attaches the memberlist layer. Call once, before {@link #start}. */
    void attach(Membership membership) {
        core.attach(membership);
    }

    /** Starts the periodic tasks and rejoins previously known members. Memberlist must already be running. */
    void start() {
        SerfTimings timings = core.settings.timings();
        rejoinLog.start();
        every(timings.reapInterval(), this::reap);
        every(timings.reconnectInterval(), joins::reconnect);
        every(timings.queueCheckInterval(), core.broadcasts::check);
        core.thread.schedule(STATS_INTERVAL, this::publishQueues);
        joins.rejoin(previousMembers);
    }

    /** See {@link dev.praetor.gossip.Pool#previousMembers}. Thread-safe. */
    List<String> previousMembers() {
        return previousMembers.entrySet().stream()
                .map(member -> member.getKey() + "/" + member.getValue())
                .toList();
    }

    private void every(Duration interval, Runnable task) {
        core.thread.schedule(interval, () -> {
            if (!core.isClosed()) {
                Tasks.run("gossip", task);
                every(interval, task);
            }
        });
    }

    private void reap() {
        reaper.reap();
        recent.expire(
                core.thread.nanoTime() - core.settings.timings().intentTimeout().toNanos());
    }

    private void publishQueues() {
        if (core.isClosed()) {
            return;
        }
        core.thread.schedule(
                core.members.view().size() > 1 ? STATS_INTERVAL : LONE_STATS_INTERVAL, this::publishQueues);
        Map<String, String> current = new HashMap<>();
        current.put("intent_queue", Integer.toString(core.broadcasts.intents()));
        current.put("event_queue", Integer.toString(core.broadcasts.events()));
        current.put("query_queue", Integer.toString(core.broadcasts.queries()));
        current.put("health_score", Integer.toString(core.membership().healthScore()));
        queueStats = current;
    }

    Reply<Integer> join(List<String> addresses, boolean ignoreOldEvents) {
        return joins.join(addresses, ignoreOldEvents);
    }

    Reply<Void> leave() {
        return leaver.leave();
    }

    /** See {@link dev.praetor.gossip.Pool#setVisible}. */
    void setVisible(boolean visible) {
        leaver.visible(visible);
    }

    /** See {@link dev.praetor.gossip.Pool#forceLeave}. */
    Reply<Boolean> forceLeave(String name, boolean prune) {
        if (core.members.get(name) == null) {
            return Reply.of(false);
        }
        PendingReply<Boolean> reply = new PendingReply<>();
        core.thread.schedule(
                core.settings.timings().broadcastTimeout(),
                () -> reply.fail(new PoolException("timed out broadcasting node removal")));
        intents.forceLeave(name, prune, () -> reply.succeed(true));
        return reply;
    }

    /** See {@link dev.praetor.gossip.Pool#timeUntilReaped}. */
    Duration timeUntilReaped(String name) {
        KnownMember known = core.members.get(name);
        return known == null || known.status() != MemberStatus.FAILED ? Duration.ZERO : reaper.timeLeft(known);
    }

    Reply<Void> event(String name, byte[] payload, boolean coalesce) {
        String error = events.send(name, payload, coalesce);
        return error == null ? Reply.done() : Reply.failed(new PoolException(error));
    }

    Reply<Void> tags(Map<String, String> tags) {
        String error = delegate.tags(tags);
        return error == null ? core.membership().updateMeta() : Reply.failed(new PoolException(error));
    }

    Reply<KeyringResult> keyring(KeyringOperation operation, String key, int relayFactor) {
        return KeyringQuery.run(core, queries, operation, key, relayFactor);
    }

    /** Shuts down and flushes the snapshot. */
    void close() {
        if (!core.isClosed()) {
            if (core.phase() != Phase.LEFT) {
                core.log.warn("serf: Shutdown without a Leave");
            }
            core.phase(Phase.CLOSED);
            queries.close();
            rejoinLog.close();
        }
    }

    /** Thread-safe. */
    MemberTable members() {
        return core.members;
    }

    /** Thread-safe. */
    CoordinateCache coordinates() {
        return coordinates;
    }

    /** Returns whether gossip is encrypted. Thread-safe. */
    boolean isEncrypted() {
        return keyring != null;
    }

    KeyringResponders localKeys() {
        return localKeys;
    }

    /** Returns statistics under serf's names. Queue depths are sampled periodically. Thread-safe. */
    Map<String, String> stats() {
        Map<String, String> stats =
                new TreeMap<>(Map.of("intent_queue", "0", "event_queue", "0", "query_queue", "0", "health_score", "0"));
        stats.putAll(queueStats);
        stats.put("members", Integer.toString(core.members.view().size()));
        stats.put("failed", Integer.toString(core.members.failedCount()));
        stats.put("left", Integer.toString(core.members.leftCount()));
        stats.put("member_time", Long.toUnsignedString(core.clock.time()));
        stats.put("event_time", Long.toUnsignedString(events.time()));
        stats.put("query_time", Long.toUnsignedString(queries.time()));
        stats.put("encrypted", Boolean.toString(isEncrypted()));
        stats.put("coordinate_resets", Integer.toString(coordinates.resets()));
        return stats;
    }
}
