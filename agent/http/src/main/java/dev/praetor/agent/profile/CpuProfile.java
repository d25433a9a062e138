package dev.praetor.agent.profile;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** {@code /debug/pprof/profile}: a CPU profile over {@code seconds}, 30 by default. Only one can run at a time. */
final class CpuProfile implements Handler {

    private static final long DEFAULT_SECONDS = 30;

    private final ProfileExecutor executor;
    private final Clock clock;
    private final AtomicBoolean busy = new AtomicBoolean();

    CpuProfile(ProfileExecutor executor, Clock clock) {
        this.executor = executor;
        this.clock = clock;
    }

    @Override
    public Reply<Response> handle(Request request) {
        long requested = Pages.number(request, "seconds");
        Duration duration = Duration.ofSeconds(requested == 0 ? DEFAULT_SECONDS : requested);
        if (!busy.compareAndSet(false, true)) {
            return Reply.of(Pages.error(500, "Could not enable CPU profiling: cpu profiling already in use"));
        }
        return RunningProfile.begin(
                executor,
                duration,
                () -> RecordedEventType.CPU.start(),
                recording -> Pages.file(
                        "profile", RecordedEventType.CPU.profile(recording).encode(clock.wallMillis(), duration)),
                () -> busy.set(false));
    }
}
