package dev.praetor.rpc.select;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.Obstacle;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Selects the servers for calls that another server has rejected, with one {@link Detour} for each kind of rejection. The public
 * methods are thread-safe. The others, and the state, belong to a serial executor.
 */
public final class Detours {

    /** Clients choose the names of datacenters, so the least recently used detour is evicted. */
    private static final int MAX_DETOURS = 64;

    /** Grows to the period of rebalancing, so that servers with different faults cannot pass an agent back and forth. */
    private static final Backoff BETWEEN_SWITCHES = new Backoff(Duration.ofSeconds(4), Duration.ofMinutes(2));

    private final ServerChoice servers;
    private final Probe probe;
    private final ServerHealth.Context context;
    private final BiConsumer<ServerAddress, ServerAddress> onSwitch;
    private final Pacing pacing;
    private final long origin;
    private final Executor serial = SerialExecutor.draining("server_health", Runnable::run);
    private final SequencedMap<Rejection, Detour> detours = new LinkedHashMap<>(16, 0.75f, true);
    private int switches;
    private long nextSwitchAt;
    private long nextUnknownNameAt;

    /** @param onSwitch gets the former and the new current server */
    public Detours(
            ServerChoice servers,
            Probe probe,
            ServerHealth.Context context,
            BiConsumer<ServerAddress, ServerAddress> onSwitch) {
        this.servers = servers;
        this.probe = probe;
        this.context = context;
        this.onSwitch = onSwitch;
        pacing = new Pacing(context.network(), servers, context.random());
        origin = context.clock().nanoTime();
    }

    /** See {@link Destination#substitute}. {@code rejecting} is {@code null} if the caller itself is that server. */
    public Reply<Optional<ServerAddress>> substitute(@Nullable ServerAddress rejecting, Rejection rejection) {
        PendingReply<Optional<ServerAddress>> reply = new PendingReply<>();
        serial.execute(() -> {
            if (rejection.obstacle() == Obstacle.UNKNOWN_DATACENTER && !detours.containsKey(rejection)) {
                // Otherwise every misspelled name would start its own search.
                if (now() < nextUnknownNameAt) {
                    complete(reply, null);
                    return;
                }
                nextUnknownNameAt = now() + pacing.probeInterval();
            }
            detours.computeIfAbsent(rejection, _ -> new Detour(this, rejection, pacing))
                    .find(rejecting, reply);
            if (detours.size() > MAX_DETOURS) {
                detours.pollFirstEntry();
            }
        });
        return reply;
    }

    /** Notes that a server did not respond or had no leader, so that it is no longer a substitute. */
    public void failed(ServerAddress server) {
        serial.execute(() -> detours.values().forEach(detour -> detour.skip(server)));
    }

    /** Makes a substitute the current server, if that one is cut off while the substitute is not. */
    void compare(ServerAddress rejecting, ServerAddress substitute, Rejection rejection) {
        if (rejection.obstacle() == Obstacle.BUSY || !mayLeave(rejecting)) {
            return;
        }
        verify(rejecting, rejection, recovered -> {
            if (!recovered) {
                // That probe may have taken seconds to fail.
                verify(substitute, rejection, passed -> {
                    if (passed && mayLeave(rejecting)) {
                        servers.prefer(substitute);
                        switched(rejecting, substitute);
                    }
                });
            }
        });
    }

    /**
     * Tries another connection if the address is a load balancer's, and reports whether it leads to a substitute.
     *
     * @param generation that of the connection that rejected the call, which another search may have replaced by now
     */
    void reconnect(ServerAddress rejecting, long generation, Rejection rejection, Consumer<Boolean> result) {
        if (!servers.isLoadBalancer(rejecting) || rejection.obstacle() == Obstacle.UNKNOWN_DATACENTER) {
            result.accept(false);
            return;
        }
        Consumer<Boolean> replaceUnless = recovered -> {
            if (!recovered && generation() == generation && mayLeave(rejecting)) {
                servers.reconnect(rejecting);
                switched(rejecting, rejecting);
            }
            if (generation() == generation) {
                result.accept(false);
            } else {
                verify(rejecting, rejection, result);
            }
        };
        if (rejection.obstacle() == Obstacle.BUSY) {
            // A probe cannot detect a limit on writes or memory.
            replaceUnless.accept(false);
        } else {
            verify(rejecting, rejection, replaceUnless);
        }
    }

    long generation() {
        return servers.generation();
    }

    private boolean mayLeave(ServerAddress server) {
        return now() >= nextSwitchAt && server.equals(servers.current());
    }

    private void switched(ServerAddress from, ServerAddress to) {
        switches = now() - nextSwitchAt > BETWEEN_SWITCHES.max().toNanos() ? 1 : switches + 1;
        nextSwitchAt =
                now() + BETWEEN_SWITCHES.jittered(switches, context.random()).toNanos();
        onSwitch.accept(from, to);
    }

    void verify(ServerAddress server, Rejection rejection, Consumer<Boolean> result) {
        Reply.defer(() -> probe.canServe(server, rejection))
                .whenDone(outcome -> serial.execute(
                        () -> result.accept(outcome instanceof Outcome.Success<Boolean>(Boolean passed) && passed)));
    }

    void logSubstitute(Rejection rejection, @Nullable ServerAddress substitute) {
        context.log()
                .atDebug()
                .addKeyValue("to", () -> substitute == null ? "none" : substitute.hostAndPort())
                .addKeyValue("reason", rejection.obstacle())
                .addKeyValue("datacenter", rejection.datacenter())
                .log("changed the server for rejected calls");
    }

    List<ServerAddress> alternatives() {
        return servers.alternatives();
    }

    void complete(PendingReply<Optional<ServerAddress>> reply, @Nullable ServerAddress server) {
        context.executor().execute(() -> reply.succeed(Optional.ofNullable(server)));
    }

    Timers.Timeout schedule(long nanos, Runnable task) {
        return context.timers().schedule(Duration.ofNanos(nanos), () -> serial.execute(task));
    }

    long now() {
        return context.clock().nanoTime() - origin;
    }
}
