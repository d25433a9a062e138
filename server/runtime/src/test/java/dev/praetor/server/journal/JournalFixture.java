package dev.praetor.server.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.JournalCopy;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.state.Applied;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A state machine with a journal and a log that it can replay. All work runs on the calling thread. */
final class JournalFixture implements AutoCloseable {

    static final HistorySettings SMALL_SEGMENTS =
            new HistorySettings(true, Duration.ofMinutes(30), 16 << 20, List.of("vault/"));

    /** The only other server, if there is one. */
    @Nullable
    JournalFixture peer;

    boolean peerIsDown;

    /** While set, background work waits for {@link #resumeBackground}. */
    private @Nullable List<Runnable> deferred;

    private final JournalPeers peers = new JournalPeers() {
        @Override
        public List<String> ids() {
            return isAlone() ? List.of() : List.of("peer");
        }

        @Override
        public boolean isAlone() {
            return peer == null;
        }

        @Override
        public Reply<JournalCopy> copy(String id, JournalCopyRequest request) {
            return peer == null || peerIsDown
                    ? Reply.failed(new RpcException("unreachable"))
                    : peer.copier.serve(request);
        }

        @Override
        public Reply<Boolean> confirm(JournalCopyRequest request) {
            return peer == null || peerIsDown
                    ? Reply.failed(new RpcException("unreachable"))
                    : Reply.of(peer.copier.isPending(request));
        }
    };

    final ManualClock clock = new ManualClock();
    final ManualTimers timers = new ManualTimers(clock);
    final List<Command> log = new ArrayList<>();

    /** How far the clock that stamps the commands is ahead of this server's. */
    Duration leaderSkew = Duration.ZERO;

    /** The free space that the journal's disk reports. */
    long freeBytes = Long.MAX_VALUE;

    private final @Nullable Path path;
    private StateMachine machine = new StateMachine();
    private JournalService service;
    private JournalCopier copier;

    /** @param path null for a journal in memory */
    JournalFixture(HistorySettings settings, @Nullable Path path) {
        this.path = path;
        service = open(settings);
        copier = service.start("self", peers);
    }

    private JournalService open(HistorySettings settings) {
        JournalDirectory directory = path == null
                ? null
                : new JournalDirectory(path) {
                    @Override
                    long freeBytes() {
                        return freeBytes;
                    }
                };
        return new JournalService(settings, directory, clock, new ExpiryClock(clock), timers, task -> {
            if (deferred == null) {
                task.run();
            } else {
                deferred.add(task);
            }
        });
    }

    void pauseBackground() {
        deferred = new ArrayList<>();
    }

    void resumeBackground() {
        List<Runnable> tasks = Objects.requireNonNull(deferred);
        deferred = null;
        tasks.forEach(Runnable::run);
    }

    /** Runs new tasks again, but not the waiting ones, as if a slow round of maintenance held them up. */
    void resumeWithoutBacklog() {
        deferred = null;
    }

    Optional<HeavyKeys> heavyKeys() {
        return service.heavyKeys();
    }

    Journal journal() {
        return service.journal();
    }

    JournalView view() {
        return journal().view();
    }

    StateSnapshot state() {
        return machine.snapshot();
    }

    /** Applies a command one second after the previous one, and returns its index. */
    long apply(CommandType type, Record request) {
        clock.advance(Duration.ofSeconds(1));
        Command command = new Command(type, request)
                .stamped(new Stamp(clock.wallMillis() + leaderSkew.toMillis(), Author.CLUSTER, 0, ""));
        log.add(command);
        apply(log.size(), command);
        return log.size();
    }

    private void apply(long index, Command command) {
        Applied applied = machine.apply(index, command);
        journal().committed(machine.snapshot(), applied.changes());
    }

    long put(String key, String value) {
        return key("set", key, value);
    }

    long key(String operation, String key, String value) {
        DirEntry entry =
                new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value)).build();
        return apply(MessageType.KVS, new KVSRequest("", operation, entry, new WriteRequest("")));
    }

    /** Stops without saving the journal, like a process that is killed. */
    void crash() {
        ((RocksStore) journal().store()).closeWithoutFlush();
    }

    /** Starts again from a Raft snapshot and replays the rest of the log. */
    void restart(HistorySettings settings, StateSnapshot snapshot) {
        // The background work of a crashed journal would find its store closed, and replace the files.
        service.close();
        service = open(settings);
        machine = new StateMachine();
        if (snapshot.index() != 0) {
            machine.restore(snapshot);
            journal().replaced(snapshot);
        }
        copier = service.start("self", peers);
        for (long index = snapshot.index() + 1; index <= log.size(); index++) {
            apply(index, log.get((int) index - 1));
        }
    }

    /** Becomes the peer of another server and applies its log. */
    void replicate(JournalFixture leader) {
        connect(leader);
        for (int index = 1; index <= leader.log.size(); index++) {
            apply(index, leader.log.get(index - 1));
        }
    }

    /** Becomes the peer of another server and installs its state, which leaves a gap in the journal. */
    void installSnapshot(JournalFixture leader) {
        connect(leader);
        machine.restore(leader.state());
        journal().replaced(leader.state());
    }

    private void connect(JournalFixture leader) {
        peer = leader;
        leader.peer = this;
        log.addAll(leader.log);
        clock.advance(Duration.ofMillis(leader.clock.wallMillis() - clock.wallMillis()));
    }

    static void assertStatus(int status, Runnable read) {
        assertThatThrownBy(read::run)
                .isInstanceOfSatisfying(
                        HistoryException.class,
                        error -> assertThat(error.status()).as(error.reason()).isEqualTo(status));
    }

    /** Lets the background work run. */
    void maintain() {
        timers.advance(Duration.ofSeconds(5));
    }

    /** Returns all records, oldest first. */
    List<HistoryRecord> records() {
        JournalView view = view();
        return view.page(Selection.ALL, Range.of(0, view.index(), false), _ -> true, Integer.MAX_VALUE)
                .records();
    }

    <T> T at(Object point, Query<T> query) {
        return query.run(PastStates.at(view(), point.toString(), query, Authorizer.everything(), _ -> {}))
                .value();
    }

    /** Returns the value of a key at a point, or null if it did not exist. */
    @Nullable
    String valueAt(Object point, String key) {
        DirEntry entry = at(point, new GetKey(Bytes.of(key)));
        return entry == null ? null : String.valueOf(entry.value());
    }

    /** Stops gracefully. */
    void stop() {
        service.close();
    }

    @Override
    public void close() {
        stop();
    }
}
