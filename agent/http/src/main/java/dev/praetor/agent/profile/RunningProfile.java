package dev.praetor.agent.profile;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A timed profile. Starts a recording, waits on a timer and builds the result, or stops early if the client
 * disconnects. If both happen at once, the first caller of {@link #claim} stops the recording. The lock is held while
 * starting the recording but not while building the result.
 */
final class RunningProfile {

    /** Stops a recording and builds the response. */
    interface Result {
        Response of(FlightRecording recording) throws Exception;
    }

    private final ProfileExecutor executor;
    private final Duration duration;
    private final Supplier<FlightRecording> begin;
    private final Result result;
    private final Runnable onDone;
    private final PendingReply<Response> reply = new PendingReply<>(this::cancel);

    @GuardedBy("this")
    private @Nullable FlightRecording recording;

    @GuardedBy("this")
    private Timers.@Nullable Timeout timeout;

    @GuardedBy("this")
    private boolean claimed;

    private RunningProfile(
            ProfileExecutor executor,
            Duration duration,
            Supplier<FlightRecording> begin,
            Result result,
            Runnable onDone) {
        this.executor = executor;
        this.duration = duration;
        this.begin = begin;
        this.result = result;
        this.onDone = onDone;
    }

    /**
     * Starts a profile.
     *
     * @param begin starts the recording; may block
     * @param onDone called once, when another profile may start
     */
    static Reply<Response> begin(
            ProfileExecutor executor,
            Duration duration,
            Supplier<FlightRecording> begin,
            Result result,
            Runnable onDone) {
        RunningProfile running = new RunningProfile(executor, duration, begin, result, onDone);
        executor.blocking().execute(running::start);
        return running.reply;
    }

    private synchronized void start() {
        if (claimed) {
            return;
        }
        try {
            recording = begin.get();
        } catch (RuntimeException e) {
            claimed = true;
            onDone.run();
            reply.fail(e);
            return;
        }
        timeout = executor.timers().schedule(duration, () -> executor.blocking().execute(this::finish));
    }

    private synchronized boolean claim() {
        boolean first = !claimed;
        claimed = true;
        return first;
    }

    private void finish() {
        FlightRecording done = recording();
        if (done == null || !claim()) {
            return;
        }
        try {
            ProfileExecutor.complete(reply, () -> result.of(done));
        } finally {
            onDone.run();
        }
    }

    private synchronized @Nullable FlightRecording recording() {
        return recording;
    }

    private void cancel() {
        executor.blocking().execute(() -> {
            if (claim()) {
                abandon();
                onDone.run();
            }
        });
    }

    private synchronized void abandon() {
        if (timeout != null) {
            timeout.cancel();
        }
        if (recording != null) {
            recording.close();
        }
    }
}
