package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.rpc.delivery.ServerProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read with a backup, which starts if the read is slow or finds no server. The first outcome of either wins, and
 * cancels the other. Thread-safe. The lock is not held during callbacks.
 */
final class HedgedRead<T> {

    /** Starts the backup. It may be called twice, if a slow read fails later. */
    @FunctionalInterface
    interface Backup<T> {

        /** Gets the read's failure, or {@code null} if the read is still running. */
        Reply<T> start(@Nullable Throwable failure);
    }

    private final PendingReply<T> result = new PendingReply<>(this::stop);
    private final Backup<T> backup;

    @GuardedBy("this")
    private final List<Runnable> cancellations = new ArrayList<>();

    @GuardedBy("this")
    private boolean stopped;

    private HedgedRead(Backup<T> backup) {
        this.backup = backup;
    }

    static <T> Reply<T> of(Reply<T> read, Duration patience, Timers timers, Backup<T> backup) {
        HedgedRead<T> hedged = new HedgedRead<>(backup);
        read.whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<T>(Throwable cause) && ServerProbe.isUnanswered(cause)) {
                hedged.startBackup(cause);
            } else {
                hedged.finish(outcome);
            }
        });
        if (!hedged.isStopped()) {
            hedged.onStop(read::cancel);
            hedged.onStop(timers.schedule(patience, () -> hedged.startBackup(null))::cancel);
        }
        return hedged.result;
    }

    private void startBackup(@Nullable Throwable failure) {
        if (!isStopped()) {
            Reply<T> reply = backup.start(failure);
            onStop(reply::cancel);
            reply.whenDone(this::finish);
        }
    }

    private void finish(Outcome<T> outcome) {
        stop();
        result.complete(outcome);
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    private void onStop(Runnable cancellation) {
        synchronized (this) {
            if (!stopped) {
                cancellations.add(cancellation);
                return;
            }
        }
        cancellation.run();
    }

    private void stop() {
        List<Runnable> all;
        synchronized (this) {
            stopped = true;
            all = List.copyOf(cancellations);
            cancellations.clear();
        }
        all.forEach(Runnable::run);
    }
}
