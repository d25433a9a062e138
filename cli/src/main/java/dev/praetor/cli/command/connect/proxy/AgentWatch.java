package dev.praetor.cli.command.connect.proxy;

import dev.praetor.base.tls.TlsException;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows an endpoint of the agent with blocking queries, until its thread is interrupted. */
final class AgentWatch {

    private static final Logger LOG = LoggerFactory.getLogger("connect.proxy.watch");
    private static final long MIN_PAUSE_MILLIS = 100;
    private static final long MAX_PAUSE_MILLIS = 15_000;

    /** Applies a changed response. A failure causes a retry. */
    @FunctionalInterface
    interface Handler {
        void accept(Map<String, @Nullable Object> body) throws TlsException, IOException;
    }

    private AgentWatch() {}

    static Thread byIndex(ConsulClient agent, Supplier<Target> target, Handler handler) {
        return Thread.startVirtualThread(() -> follow(agent, target, "index", "x-consul-index", handler));
    }

    static Thread byHash(ConsulClient agent, Supplier<Target> target, Handler handler) {
        return Thread.startVirtualThread(() -> follow(agent, target, "hash", "x-consul-contenthash", handler));
    }

    private static void follow(
            ConsulClient agent, Supplier<Target> target, String parameter, String header, Handler handler) {
        String version = "";
        byte[] applied = {};
        long pause = MIN_PAUSE_MILLIS;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                AgentResponse response = agent.get(
                        version.isEmpty() ? target.get() : target.get().with(parameter, version));
                Map<String, @Nullable Object> body = response.object();
                if (!Arrays.equals(applied, response.body())) {
                    handler.accept(body);
                    applied = response.body();
                }
                version = response.headers().getOrDefault(header, "");
                pause = MIN_PAUSE_MILLIS;
            } catch (ClientException | TlsException | IOException | IllegalArgumentException e) {
                if (Thread.currentThread().isInterrupted()) {
                    return;
                }
                version = "";
                pause = Math.min(4 * pause, MAX_PAUSE_MILLIS);
                LOG.atError()
                        .addKeyValue("path", target.get())
                        .addKeyValue("error", e.getMessage())
                        .log("Watch errored");
            }
            try {
                Thread.sleep(pause);
            } catch (InterruptedException stop) {
                return;
            }
        }
    }
}
