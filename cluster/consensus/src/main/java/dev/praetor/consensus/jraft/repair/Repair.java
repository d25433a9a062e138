package dev.praetor.consensus.jraft.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.Message;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.GuardedListener;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.consensus.StorageStatus.Phase;
import dev.praetor.consensus.jraft.rpc.LeaderRequest;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.rpc.RequestScreen;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.model.recovery.StorageReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a member through a repair, and restricts its part in Raft meanwhile. The package has the design note.
 *
 * <p>Thread-safe. The steps that change files run on virtual threads and hold this object's lock; nothing else blocks.
 */
public final class Repair implements RequestScreen {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final String REJECTION = "the server's Raft data is being repaired";
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration FIRST_REMINDER = Duration.ofSeconds(10);
    private static final Duration REMINDER_INTERVAL = Duration.ofMinutes(1);

    private final RaftFiles files;
    private final RaftTransport network;
    private final Timers timers;
    private final CommitListener listener;
    private final FatalErrorHandler fatal;
    private final AtomicBoolean confirming = new AtomicBoolean();
    private final AtomicBoolean leaving = new AtomicBoolean();

    private volatile Phase phase;
    private volatile String reason;
    private volatile List<Path> setAside;

    /** The term in which a quorum confirmed its leader. Leaders of earlier terms may lack committed entries. */
    private volatile long confirmedTerm;

    @GuardedBy("this")
    private long confirmedIndex;

    @GuardedBy("this")
    private @Nullable BooleanSupplier caughtUp;

    private volatile boolean closed;

    public Repair(
            RaftFiles files, RaftTransport network, Timers timers, CommitListener listener, FatalErrorHandler fatal) {
        this.files = files;
        this.network = network;
        this.timers = timers;
        this.listener = new GuardedListener(listener);
        this.fatal = fatal;
        String damage = files.damage();
        phase = damage == null ? Phase.INTACT : Phase.WAITING;
        reason = damage == null ? "" : damage;
        setAside = SetAsideData.list(files.directory);
        files.log.onDamage(this::restartForAudit);
    }

    /**
     * Call once Raft has started.
     *
     * @param backlogApplied whether the member has applied everything that its leader had when it first followed it
     */
    public synchronized void start(BooleanSupplier backlogApplied) {
        caughtUp = backlogApplied;
        if (phase == Phase.WAITING) {
            LOG.atError()
                    .addKeyValue("reason", reason)
                    .log("this server's Raft data is damaged; it will not vote until it has copied the leader's data");
            timers.schedule(FIRST_REMINDER, this::remind);
        }
        pollLater();
    }

    private void remind() {
        if (phase == Phase.WAITING && !closed) {
            String otherwise = reason.equals(StorageReport.REQUESTED)
                    ? "If they are too few, cancel the request, which loses nothing: "
                    : "If too many are gone for good, run \"praetor operator raft recover\" on a healthy one. If there"
                            + " is none, ";
            LOG.atError()
                    .addKeyValue("reason", reason)
                    .log("cannot repair the Raft data, because no leader with a quorum of healthy servers has"
                            + " contacted this server; nothing was changed. Start the other servers. " + otherwise
                            + "stop this server and run " + Remedies.keepData(files.directory) + " (see"
                            + " docs/operate/failures/damaged-files.md#when-there-is-no-quorum-to-repair-from)");
            timers.schedule(REMINDER_INTERVAL, this::remind);
        }
    }

    public boolean isIntact() {
        return phase == Phase.INTACT && !leaving.get();
    }

    public StorageStatus status() {
        Phase current = leaving.get() ? Phase.WAITING : phase;
        return new StorageStatus(current, current == Phase.INTACT ? "" : reason, setAside, files.snapshots.error());
    }

    /** Returns whether the member may send or handle a kind of message at all. */
    public boolean allows(RaftMessage kind) {
        if (leaving.get()) {
            return false;
        }
        return switch (kind) {
            case VOTE, TIMEOUT_NOW -> phase == Phase.INTACT;
            default -> true;
        };
    }

    @Override
    public @Nullable String rejection(String from, Message request) {
        Phase current = phase;
        if (current == Phase.INTACT) {
            return null;
        }
        LeaderRequest leader = LeaderRequest.of(request);
        if (leader == null) {
            return null;
        }
        if (current == Phase.CATCHING_UP) {
            return leader.term() < confirmedTerm ? REJECTION : null;
        }
        if (!confirming.getAndSet(true)) {
            leader.confirm(
                    network,
                    CONFIRMATION_TIMEOUT,
                    index -> Thread.startVirtualThread(() -> {
                        index.ifPresent(committed -> begin(leader.term(), committed));
                        confirming.set(false);
                    }));
        }
        return REJECTION;
    }

    private synchronized void begin(long term, long commitIndex) {
        if (closed || caughtUp == null || phase != Phase.WAITING) {
            return;
        }
        try {
            Path aside = files.setAside(reason, Instant.now());
            LOG.atWarn()
                    .addKeyValue("path", aside)
                    .log("set the damaged Raft data aside, and started to copy the leader's data");
        } catch (IOException | ConsensusStartException cause) {
            closed = true;
            fatal.fatal(
                    "cannot set the Raft data in " + files.directory + " aside: " + Remedies.describe(cause), cause);
            return;
        }
        if (files.pending != null) {
            listener.abandoned();
        }
        setAside = SetAsideData.list(files.directory);
        confirmedTerm = term;
        confirmedIndex = commitIndex;
        phase = Phase.CATCHING_UP;
    }

    private void pollLater() {
        if (phase != Phase.INTACT || !setAside.isEmpty()) {
            timers.schedule(POLL_INTERVAL, () -> Thread.startVirtualThread(this::poll));
        }
    }

    private synchronized void poll() {
        if (closed) {
            return;
        }
        if (phase == Phase.CATCHING_UP && caughtUp != null && caughtUp.getAsBoolean()) {
            long required = Math.max(confirmedIndex, files.mark.committed().index());
            if (files.mark.synced().index() >= required) {
                finish();
            }
        }
        setAside = SetAsideData.list(files.directory);
        pollLater();
    }

    private void finish() {
        Path file = files.directory.resolve(RepairFile.NAME);
        try {
            DurableFile.delete(file);
            phase = Phase.INTACT;
            LOG.info("repaired the Raft data; this server takes part in elections again");
        } catch (IOException cause) {
            fatal.fatal("cannot delete " + file + ": " + cause.getMessage(), cause);
        }
    }

    /** Leaves Raft at once, and restarts the server into a repair. Does nothing during a repair. */
    public void request(String why) {
        if (phase == Phase.INTACT && leave(why)) {
            Thread.startVirtualThread(() -> restart(new RepairFile(why, "")));
        }
    }

    /** Leaves Raft at once, and stops the server. */
    public void halt(String why) {
        if (leave(why)) {
            fatal.fatal(why, null);
        }
    }

    /** Memory lacks the entry, so the member cannot go on. The next audit decides, as the error may not recur. */
    private void restartForAudit(String damage) {
        if (leave(damage)) {
            fatal.restart(damage);
        }
    }

    /** Returns false if the member has already left. */
    private boolean leave(String why) {
        boolean first = !leaving.getAndSet(true);
        if (first) {
            reason = why;
        }
        return first;
    }

    private synchronized void restart(RepairFile request) {
        if (closed) {
            return;
        }
        try {
            request.write(files.directory);
            fatal.restart(request.reason());
        } catch (IOException cause) {
            fatal.fatal(request.reason() + "; cannot start a repair: " + Remedies.describe(cause), cause);
        }
    }

    /** Waits for a step in progress. No file is changed afterward. */
    public synchronized void close() {
        closed = true;
    }
}
