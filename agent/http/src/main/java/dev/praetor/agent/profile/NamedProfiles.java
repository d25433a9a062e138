package dev.praetor.agent.profile;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /debug/pprof/} and the point-in-time profiles {@code heap}, {@code allocs}, {@code goroutine},
 * {@code threadcreate}, {@code block} and {@code mutex}. {@code debug} selects text output, and {@code seconds} records
 * over a period.
 */
final class NamedProfiles implements Handler {

    private static final String BLOCK = "--- contention:\ncycles/second=1000000000\n";
    private static final String MUTEX = "--- mutex:\ncycles/second=1000000000\nsampling period=0\n";

    private final ProfileExecutor executor;
    private final Clock clock;

    NamedProfiles(ProfileExecutor executor, Clock clock) {
        this.executor = executor;
        this.clock = clock;
    }

    @Override
    public Reply<Response> handle(Request request) {
        String name = request.argumentText();
        long debug = Pages.number(request, "debug");
        return switch (name) {
            case "" -> Reply.of(Pages.html(IndexPage.html()));
            case "heap" ->
                debug > 0
                        ? text(request, HeapProfile::text)
                        : recordedProfile(
                                request,
                                name,
                                () -> HeapProfile.capture(ProfileKind.HEAP),
                                () -> RecordedEventType.ALLOCATIONS);
            case "allocs" ->
                debug > 0
                        ? text(request, HeapProfile::text)
                        : recordedProfile(
                                request,
                                name,
                                () -> HeapProfile.capture(ProfileKind.ALLOCATIONS),
                                () -> RecordedEventType.ALLOCATIONS);
            case "block" -> contention(request, name, BLOCK, debug);
            case "mutex" -> contention(request, name, MUTEX, debug);
            case "goroutine" ->
                debug >= 2
                        ? text(request, ThreadProfile::dump)
                        : countProfile(request, name, ThreadProfile::stacks, debug);
            case "threadcreate" -> countProfile(request, name, ThreadProfile::creations, debug);
            default -> Reply.of(Pages.error(404, "Unknown profile"));
        };
    }

    private Reply<Response> contention(Request request, String name, String text, long debug) {
        return debug > 0
                ? text(request, () -> text)
                : recordedProfile(
                        request, name, () -> new Profile(ProfileKind.CONTENTION), () -> RecordedEventType.CONTENTION);
    }

    private Reply<Response> text(Request request, Callable<String> text) {
        Response rejection = rejection(request);
        return rejection == null ? executor.now(() -> Pages.text(text.call())) : Reply.of(rejection);
    }

    /** Returns a current profile or, with {@code seconds}, a recording that starts now. */
    private Reply<Response> recordedProfile(
            Request request, String name, Supplier<Profile> snapshot, Supplier<RecordedEventType> eventType) {
        if (isPointInTime(request)) {
            return executor.now(() -> file(name, snapshot.get(), Duration.ZERO));
        }
        Response rejection = rejection(request);
        if (rejection != null) {
            return Reply.of(rejection);
        }
        Duration duration = Duration.ofSeconds(Pages.number(request, "seconds"));
        return RunningProfile.begin(
                executor,
                duration,
                () -> eventType.get().start(),
                recording -> file(name + "-delta", eventType.get().profile(recording), duration),
                () -> {});
    }

    /**
     * Returns a profile of counts. With {@code seconds} it is taken at the end of the period, because threads rarely
     * change.
     */
    private Reply<Response> countProfile(Request request, String name, Supplier<Profile> snapshot, long debug) {
        if (debug > 0) {
            return text(request, () -> ThreadProfile.text(name, snapshot.get()));
        }
        if (isPointInTime(request)) {
            return executor.now(() -> file(name, snapshot.get(), Duration.ZERO));
        }
        Response rejection = rejection(request);
        if (rejection != null) {
            return Reply.of(rejection);
        }
        Duration duration = Duration.ofSeconds(Pages.number(request, "seconds"));
        return executor.after(duration, () -> file(name + "-delta", snapshot.get(), duration));
    }

    private Response file(String name, Profile profile, Duration duration) {
        return Pages.file(name, profile.encode(clock.wallMillis(), duration));
    }

    private static boolean isPointInTime(Request request) {
        return request.parameters().text("seconds").isEmpty();
    }

    /** Validates {@code seconds} and returns the error response, or {@code null}. */
    private static @Nullable Response rejection(Request request) {
        if (isPointInTime(request)) {
            return null;
        }
        if (Pages.number(request, "seconds") == 0) {
            return Pages.error(400, "invalid value for \"seconds\" - must be a positive integer");
        }
        return Pages.number(request, "debug") > 0
                ? Pages.error(400, "seconds and debug params are incompatible")
                : null;
    }
}
