package dev.praetor.agent.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.http.InternalCalls;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoExec;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.Timers;
import dev.praetor.check.HttpCaller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the configured watches, each on a virtual thread. As in Consul, a running handler may finish after its watch
 * stops. After a reload, a watch with the same command waits for that handler, which could otherwise finish last and
 * leave an old result in effect. Thread-safe.
 */
public final class AgentWatches implements AutoCloseable {

    private static final Logger watchLog = LoggerFactory.getLogger("agent.watch.watch");

    /** Bounds the wait for a handler from before a reload, so that a reload still revives a watch whose handler hangs. */
    private static final Duration HANDOVER_TIMEOUT = Duration.ofMinutes(1);

    /** A watch's thread, which ends only after its handler. */
    private record Run(ConfiguredWatch watch, Thread thread) {}

    private final WatchSource source;
    private final HttpCaller caller;
    private final Map<String, String> environment;

    @GuardedBy("this")
    private List<Run> running = List.of();

    /** Replaced watches whose handlers may still be running. */
    @GuardedBy("this")
    private List<Run> stopping = List.of();

    @GuardedBy("this")
    private boolean closed;

    /**
     * Creates an instance without watches.
     *
     * @param defaultToken for watches without a token; may be empty
     */
    public AgentWatches(InternalCalls calls, Supplier<String> defaultToken, Timers timers) {
        this.source = new LocalSource(calls, defaultToken);
        this.environment = System.getenv();
        this.caller = new HttpCaller(timers, ProxySettings.of(environment));
    }

    /**
     * Replaces the running watches, at startup and on reload. Each handler is invoked with the current state, as soon as
     * its earlier invocations have ended.
     */
    public synchronized void replace(List<ConfiguredWatch> watches) {
        running.forEach(run -> run.thread().interrupt());
        if (closed) {
            return;
        }
        stopping = Stream.concat(stopping.stream(), running.stream())
                .filter(run -> run.thread().isAlive())
                .toList();
        running = watches.stream()
                .map(watch -> new Run(
                        watch,
                        Thread.ofVirtual()
                                .name("watch-" + watch.plan().request().type())
                                .start(() -> run(watch))))
                .toList();
    }

    /** A thread's task must not capture this list, or each reload's threads would keep all earlier ones in memory. */
    private synchronized List<Run> stopping() {
        return stopping;
    }

    private static void awaitHandlers(ConfiguredWatch watch, List<Run> earlier) throws InterruptedException {
        long deadline = System.nanoTime() + HANDOVER_TIMEOUT.toNanos();
        for (Run run : earlier) {
            if (watch.hasSameCommand(run.watch())
                    && !run.thread().join(Duration.ofNanos(deadline - System.nanoTime()))) {
                watchLog.atWarn()
                        .addKeyValue("type", watch.plan().request().type())
                        .log("A watch handler from before the reload is still running; starting the watch anyway");
                return;
            }
        }
    }

    private void run(ConfiguredWatch watch) {
        try {
            awaitHandlers(watch, stopping());
            new WatchLoop(watch.plan(), source, handler(watch)).run();
        } catch (InterruptedException stopped) {
            // Stopped by a reload or shutdown.
        }
    }

    private WatchLoop.Handler handler(ConfiguredWatch watch) {
        String type = watch.plan().request().type();
        // agent_service blocks on a hash instead of an index, so its handlers get 0.
        boolean indexed = !watch.plan().request().waitsForHash();
        HttpHandlerSettings settings = watch.http();
        HttpHandler http = settings == null ? null : new HttpHandler(settings, caller);
        ScriptHandler script = script(watch);
        return new WatchLoop.Handler() {
            @Override
            public boolean changed(String index, byte[] result) throws InterruptedException {
                String handlerIndex = indexed ? index : "0";
                if (http != null) {
                    http.deliver(handlerIndex, result);
                } else if (script != null) {
                    script.deliver(handlerIndex, result);
                }
                return true;
            }

            @Override
            public void failed(String error, Duration pause) {
                watchLog.atError()
                        .addKeyValue("type", type)
                        .addKeyValue("error", error)
                        .addKeyValue("retry", GoDuration.format(pause))
                        .log("Watch errored");
            }
        };
    }

    private @Nullable ScriptHandler script(ConfiguredWatch watch) {
        String command = watch.script();
        if (command != null) {
            return new ScriptHandler(command, GoExec.shell(environment, command));
        }
        List<String> arguments = watch.arguments();
        if (arguments == null) {
            return null;
        }
        return new ScriptHandler(arguments, arguments);
    }

    /** Stops all watches permanently. */
    @Override
    public synchronized void close() {
        closed = true;
        running.forEach(run -> run.thread().interrupt());
        running = List.of();
    }
}
