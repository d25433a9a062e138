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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the configured watches, each on a virtual thread. As in Consul, a running handler may finish after its watch
 * stops. Thread-safe.
 */
public final class AgentWatches implements AutoCloseable {

    private static final Logger watchLog = LoggerFactory.getLogger("agent.watch.watch");

    private final WatchSource source;
    private final HttpCaller caller;
    private final Map<String, String> environment;

    @GuardedBy("this")
    private List<Thread> running = List.of();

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
     * Replaces the running watches, at startup and on reload. Each handler is invoked immediately with the current
     * state.
     */
    public synchronized void replace(List<ConfiguredWatch> watches) {
        running.forEach(Thread::interrupt);
        if (closed) {
            return;
        }
        running = watches.stream()
                .map(watch -> Thread.ofVirtual()
                        .name("watch-" + watch.plan().request().type())
                        .start(() -> run(watch)))
                .toList();
    }

    private void run(ConfiguredWatch watch) {
        try {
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
        running.forEach(Thread::interrupt);
        running = List.of();
    }
}
