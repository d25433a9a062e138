package dev.praetor.agent.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Ends a streamed response when its token is deleted or loses the required permission. Checks once a second. */
final class GuardedStream implements Streaming {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Streaming source;
    private final Supplier<Reply<Permissions>> authorize;
    private final Timers timers;

    /**
     * @param authorize resolves the token again; fails with {@link RpcException} if it may no longer read the stream
     */
    GuardedStream(Streaming source, Supplier<Reply<Permissions>> authorize, Timers timers) {
        this.source = source;
        this.authorize = authorize;
        this.timers = timers;
    }

    @Override
    public Runnable begin(Output output) {
        Runnable stopSource = source.begin(output);
        Checks checks = new Checks(output);
        checks.schedule();
        return () -> {
            checks.stop();
            stopSource.run();
        };
    }

    /** The checks of one open stream. Thread-safe. */
    private final class Checks {

        private final Output output;

        @GuardedBy("this")
        private Timers.@Nullable Timeout next;

        @GuardedBy("this")
        private boolean stopped;

        private Checks(Output output) {
            this.output = output;
        }

        private synchronized void schedule() {
            if (!stopped) {
                next = timers.schedule(INTERVAL, this::check);
            }
        }

        private void check() {
            // Starting from a reply turns an exception of the resolver into a failure.
            Reply.defer(authorize).whenDone(outcome -> {
                if (outcome instanceof Outcome.Failure<Permissions>(RpcException _)) {
                    output.end();
                } else {
                    schedule();
                }
            });
        }

        private synchronized void stop() {
            stopped = true;
            if (next != null) {
                next.cancel();
            }
        }
    }
}
