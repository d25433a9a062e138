package dev.praetor.server.clustersettings;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Backoff;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.settings.SettingsOffer;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.SettingsMethods;
import dev.praetor.server.module.ServerContext;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the cluster adopt this server's file, for {@code reload -adopt}. Thread-safe.
 *
 * <p>An attempt sends the file to the leader, which calls back to confirm it. This server confirms only an attempt in
 * progress, so neither an ordinary offer nor a delayed request can start an adoption. The leader's response decides
 * nothing, because it may be lost or come from a deposed leader. Instead, this server catches up with the log and checks
 * the stored settings. Adopting is idempotent, so a failed attempt is repeated.
 */
public final class SettingsAdoption {

    private static final Duration RPC_TIMEOUT = Duration.ofSeconds(5);

    /** Leaves time for a few elections. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1));

    private final ServerContext context;
    private final Supplier<@Nullable SettingsExchange> exchanges;
    private final Set<SettingsOffer> pending = ConcurrentHashMap.newKeySet();

    /** @param exchanges returns the current version of the configuration, or null while the server starts */
    SettingsAdoption(ServerContext context, Supplier<@Nullable SettingsExchange> exchanges) {
        this.context = context;
        this.exchanges = exchanges;
    }

    /** Returns the cluster's current values, or fails if it cannot adopt a file. Changes nothing. */
    public Reply<Map<String, String>> prepare() {
        return new Retries<>(
                        "cannot read the cluster's settings, so nothing was changed",
                        () -> currentState().map(state -> state.storedOrNone().values()))
                .start();
    }

    /** Returns the cluster's new values once they are stored. Call {@link #prepare} first. */
    public Reply<Map<String, String>> adopt() {
        return new Retries<>("cannot confirm that the cluster has adopted the settings", this::attempt).start();
    }

    /** Returns whether this server is waiting for the cluster to adopt this file. */
    boolean confirms(SettingsOffer offer) {
        SettingsExchange exchange = exchanges.get();
        return pending.stream().anyMatch(offer::matches)
                && exchange != null
                && exchange.file().equals(offer.file());
    }

    /** Returns an index that includes every acknowledged write. Fails unless this server is the leader. */
    Reply<Long> leaderIndex() {
        return context.consensus()
                .readIndex()
                .map(_ -> context.consensus().snapshot().index())
                .otherwise(_ -> Reply.failed(noLeader()));
    }

    private Reply<Map<String, String>> attempt() {
        SettingsExchange exchange = exchanges.get();
        if (exchange == null) {
            throw new RpcException("the server is still starting");
        }
        SettingsOffer offer =
                new SettingsOffer(exchange.file(), UUID.randomUUID().toString());
        pending.add(offer);
        return Reply.defer(() -> context.consensus().leadership().leading()
                        ? exchange.adopt(localState(), offer.file())
                        : callLeader(SettingsMethods.ADOPT, offer))
                .peek(_ -> pending.remove(offer))
                .then(_ -> currentState())
                .map(state -> {
                    if (!exchange.isAdopted(state)) {
                        throw new RpcException("the leader has not stored them");
                    }
                    return state.storedOrNone().values();
                });
    }

    /** A new server may be far behind, and would otherwise report the wrong changes. */
    private Reply<SettingsState> currentState() {
        Reply<Long> index = context.consensus().leadership().leading()
                ? leaderIndex()
                : callLeader(SettingsMethods.INDEX, Nothing.INSTANCE);
        return index.then(context.watches().applied()::await).map(_ -> localState());
    }

    private SettingsState localState() {
        return SettingsState.of(context.consensus().snapshot());
    }

    private <Q, R> Reply<R> callLeader(Method<Q, R> method, Q request) {
        Leadership leadership = context.consensus().leadership();
        if (leadership.leaderId().isEmpty()) {
            return Reply.failed(noLeader());
        }
        return context.peers().call(leadership.leaderId(), method, request, RPC_TIMEOUT);
    }

    private static RpcException noLeader() {
        return new RpcException(ErrorCode.NO_LEADER, "No cluster leader");
    }

    /** Repeats an operation until it succeeds or the time is up. Canceling lets the current attempt finish. */
    private final class Retries<T> {

        private final String failure;
        private final Supplier<Reply<T>> operation;
        private final long startedNanos = context.clock().nanoTime();
        private final AtomicBoolean canceled = new AtomicBoolean();
        private final PendingReply<T> result = new PendingReply<>(() -> canceled.set(true));

        Retries(String failure, Supplier<Reply<T>> operation) {
            this.failure = failure;
            this.operation = operation;
        }

        Reply<T> start() {
            run(1);
            return result;
        }

        private void run(int attempt) {
            if (canceled.get()) {
                return;
            }
            Reply.defer(operation).whenDone(outcome -> {
                if (outcome instanceof Outcome.Failure<T>(Throwable cause)) {
                    failed(attempt, cause);
                } else {
                    result.complete(outcome);
                }
            });
        }

        private void failed(int attempt, Throwable cause) {
            if (context.clock().nanoTime() - startedNanos >= RETRY_TIMEOUT.toNanos()) {
                result.fail(new RpcException(failure + ": " + cause.getMessage()
                        + "; check the servers with praetor doctor, and try again"));
            } else {
                context.timers().schedule(BACKOFF.exact(attempt), () -> run(attempt + 1));
            }
        }
    }
}
