package dev.praetor.agent.profile;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * {@code /debug/pprof/trace}: a flight recording for {@code jfr} and JDK Mission Control. {@code seconds} may be
 * fractional and defaults to 1. Only one can run at a time.
 */
final class Trace implements Handler {

    private static final double NANOS_PER_SECOND = 1e9;

    private final ProfileExecutor executor;
    private final AtomicBoolean busy = new AtomicBoolean();

    Trace(ProfileExecutor executor) {
        this.executor = executor;
    }

    @Override
    public Reply<Response> handle(Request request) {
        Duration duration = parseDuration(request.parameters().text("seconds"));
        if (!busy.compareAndSet(false, true)) {
            return Reply.of(Pages.error(500, "Could not enable tracing: execution tracer already enabled"));
        }
        return RunningProfile.begin(
                executor,
                duration,
                Trace::start,
                recording -> Pages.file("trace", recording.finish()),
                () -> busy.set(false));
    }

    private static Duration parseDuration(String seconds) {
        double requested;
        try {
            requested = Double.parseDouble(seconds);
        } catch (NumberFormatException e) {
            requested = 0;
        }
        double bounded = requested > 0 ? Math.min(requested, Pages.MAXIMUM_SECONDS) : 1;
        return Duration.ofNanos((long) (bounded * NANOS_PER_SECOND));
    }

    private static FlightRecording start() {
        return FlightRecording.start(Map.of(
                "jdk.ExecutionSample", Duration.ofMillis(10),
                "jdk.CPULoad", Duration.ofSeconds(1),
                "jdk.ThreadPark", Duration.ZERO,
                "jdk.JavaMonitorEnter", Duration.ZERO,
                "jdk.GarbageCollection", Duration.ZERO,
                "jdk.SocketRead", Duration.ZERO,
                "jdk.SocketWrite", Duration.ZERO,
                "jdk.FileWrite", Duration.ZERO));
    }
}
