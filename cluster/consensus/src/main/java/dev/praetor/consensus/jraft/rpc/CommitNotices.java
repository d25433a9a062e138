package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.praetor.consensus.SerialLoop;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells followers of a commit at once. Thread-safe; no method blocks or takes one of JRaft's locks.
 *
 * <p><b>Problem.</b> A follower applies an entry only when it knows that the entry is committed. JRaft sends the commit
 * index only with the next entries or the next heartbeat. In a quiet cluster, every stale read, stream and DNS view on a
 * follower would therefore be up to a heartbeat interval behind.
 *
 * <p><b>Terms.</b> A <em>notice</em> is an AppendEntries request without entries. It names the last entry that the
 * follower has acknowledged, and the last entry that the leader has applied. The follower checks the first against its
 * log, and commits up to the lower of the two. Every release does that, so notices need no cluster version.
 *
 * <p><b>Invariant.</b> A notice of term T names only entries that the leader of T created or sent, and its commit index
 * is that of an applied entry <em>of term T</em>. That entry is committed and in the log of T's leader, and so is every
 * entry before it. This stays true forever, so a notice may be lost, repeated, late or out of order, also across terms.
 * The leader ignores the response: only JRaft's own requests renew its lease, advance its commit index, confirm a read
 * or show that a follower is healthy. To a follower, a notice is one more request from its leader, so a member that has
 * stepped down sends none.
 *
 * <p><b>States.</b> {@link NoticeSchedule} decides. A follower is <em>informed</em> if a request has carried all that it
 * may commit. Otherwise it is <em>due</em>, because the leader has applied an entry or the follower has acknowledged one,
 * in either order. It then gets a notice and is <em>busy</em> until that request ends, so a frozen follower has one in
 * flight at most. A failed notice is not repeated, because the next heartbeat says the same.
 *
 * <p>A notice wakes every follower a second time for one write, so only a lone commit gets it at once. If a commit
 * closely follows another, the leader waits for a {@linkplain NoticeSchedule#PAUSE pause} in the writes. Until then, each
 * request with entries carries the commit index anyway. Notices use the data connection, and never delay a heartbeat.
 *
 * <p><b>Alternatives that fail.</b>
 *
 * <ul>
 *   <li>Sending only at the commit misses the slower follower, which has not acknowledged the entry yet.
 *   <li>Naming an entry that is sent but not acknowledged lets a follower apply what its disk does not have. After a
 *       crash, it would take its own log for damaged.
 *   <li>Sending JRaft's commit index would often let followers show a write before the leader does, which JRaft's
 *       own requests do only rarely. That index also outlives the term: after an election, it may cover entries that
 *       replaced T's.
 *   <li>{@code ReplicatorGroup.sendHeartbeat} takes the replicator's lock, which is held while entries are read from disk.
 * </ul>
 */
public final class CommitNotices {

    /** JRaft's timeout for entries. A shorter one would give up the data connection sooner than they do. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String memberId;
    private final RaftTransport transport;
    private final LongSupplier ledTerm;
    private final IntSupplier allowanceMillis;
    private final NoticeSchedule schedule = new NoticeSchedule();
    private final Supplier<ScheduledExecutorService> executor;
    private final SerialLoop sender;

    /** Whether a timer will run the sender, so that nothing needs to wake it. */
    private volatile boolean waiting;

    /**
     * @param ledTerm supplies the term in which this member leads, or 0
     * @param allowanceMillis supplies the time to add to each timeout while this member is starved of CPU
     * @param executor supplies the thread that sends entries
     */
    public CommitNotices(
            String memberId,
            RaftTransport transport,
            LongSupplier ledTerm,
            IntSupplier allowanceMillis,
            Supplier<ScheduledExecutorService> executor) {
        this.memberId = memberId;
        this.transport = transport;
        this.ledTerm = ledTerm;
        this.allowanceMillis = allowanceMillis;
        this.executor = executor;
        sender = new SerialLoop(task -> executor.get().execute(task), this::sendDue);
    }

    /** Reports the last applied entry, once readers can see it. */
    public void applied(long index, long term) {
        wakeIf(schedule.applied(index, term, System.nanoTime()));
    }

    /** Reports a request with entries. */
    void sending(String follower, AppendEntriesRequest request) {
        schedule.sending(follower, request);
    }

    /** Reports that the follower has stored the entries of a request. */
    void acknowledged(String follower, AppendEntriesRequest request) {
        wakeIf(schedule.acknowledged(follower, request));
    }

    private void wakeIf(boolean due) {
        try {
            if (due && !waiting) {
                sender.wake();
            }
        } catch (RejectedExecutionException stopped) {
            // The member is closing.
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the timer only wakes the sender
    private void sendDue() {
        long delay = schedule.delayNanos(System.nanoTime());
        if (delay == 0) {
            schedule.takeDue(ledTerm.getAsLong()).forEach(this::send);
        } else if (!waiting) {
            waiting = true;
            try {
                executor.get().schedule(this::stopWaiting, delay, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException stopped) {
                // The member is closing.
            }
        }
    }

    private void stopWaiting() {
        waiting = false;
        wakeIf(true);
    }

    private void send(String follower, AppendEntriesRequest notice) {
        RaftTransport.ResponseCallback callback = new RaftTransport.ResponseCallback() {
            @Override
            public void received(byte[] response) {
                wakeIf(schedule.ended(follower, notice.getTerm()));
            }

            @Override
            public void failed(String reason, boolean timedOut) {
                wakeIf(schedule.ended(follower, notice.getTerm()));
            }
        };
        Duration timeout = TIMEOUT.plusMillis(allowanceMillis.getAsInt());
        transport.send(memberId, follower, RaftMessage.APPEND, notice.toByteArray(), timeout, callback);
    }
}
