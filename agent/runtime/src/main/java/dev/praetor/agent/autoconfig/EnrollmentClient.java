package dev.praetor.agent.autoconfig;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Backoff;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.Method;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls an enrollment method on each configured server until one succeeds. Blocks. */
final class EnrollmentClient {

    private static final Logger LOG = LoggerFactory.getLogger("agent.auto_config");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofMinutes(1));

    /** Builds the request for each round, so that a replaced token takes effect. */
    @FunctionalInterface
    interface RequestFactory<Q> {
        Q create() throws IOException;
    }

    private final RuntimeConfig config;
    private final TransportSecurity security;
    private final Supplier<List<GoHostPort>> servers;

    /** Calls {@code servers} for each round; it may block. */
    EnrollmentClient(RuntimeConfig config, TransportSecurity security, Supplier<List<GoHostPort>> servers) {
        this.config = config;
        this.security = security;
        this.servers = servers;
    }

    /** Retries with backoff until there is a response or the thread is interrupted. Returns null once none is needed. */
    <Q, R> @Nullable R call(Method<Q, R> method, RequestFactory<Q> requests, BooleanSupplier needed)
            throws InterruptedException {
        Loops loops = Loops.create(1);
        Dialer dialer =
                new Dialer(loops, security, GoAddress.of(config.network().bind()));
        try (ConnectionPool pool = new ConnectionPool(dialer, PoolSettings.CLIENT)) {
            for (int attempt = 1; needed.getAsBoolean(); attempt++) {
                R response = callEach(pool, method, requests);
                if (response != null) {
                    return response;
                }
                Thread.sleep(BACKOFF.jittered(attempt, ThreadLocalRandom.current()));
            }
            return null;
        } finally {
            loops.close();
        }
    }

    private <Q, R> @Nullable R callEach(ConnectionPool pool, Method<Q, R> method, RequestFactory<Q> requests)
            throws InterruptedException {
        byte[] request;
        try {
            request = MsgpackWriter.encode(requests.create(), method.requestCodec());
        } catch (IOException e) {
            LOG.atError().addKeyValue("error", e.getMessage()).log("Failed to build the " + method.name() + " request");
            return null;
        }
        for (InetSocketAddress address : resolve()) {
            ServerAddress server = new ServerAddress(config.node().datacenter(), "", address, true);
            Outcome<R> outcome = pool.call(server, method.name(), request, TIMEOUT)
                    .map(body -> MsgpackReader.decode(body, method.replyCodec()))
                    .awaitOutcome();
            switch (outcome) {
                case Outcome.Success<R>(R response) -> {
                    return response;
                }
                case Outcome.Failure<R>(Throwable cause) ->
                    LOG.atError()
                            .addKeyValue("addr", server.hostAndPort())
                            .addKeyValue("error", cause.getMessage())
                            .log(method.name() + " RPC failed");
            }
        }
        return null;
    }

    private List<InetSocketAddress> resolve() {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (GoHostPort server : servers.get()) {
            try {
                for (InetAddress address : GoHosts.lookup(server.host())) {
                    addresses.add(new InetSocketAddress(address, Integer.parseInt(server.port())));
                }
            } catch (UnknownHostException | IllegalArgumentException e) {
                LOG.atWarn()
                        .addKeyValue("addr", GoHostPort.join(server.host(), server.port()))
                        .addKeyValue("error", e.getMessage())
                        .log("Failed to resolve a server address");
            }
        }
        return addresses;
    }
}
