package dev.praetor.server.endpoint.mesh;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.VirtualIpRange;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.mesh.VirtualIps;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enables virtual IPs before the response to a request that uses the mesh, so that its sender sees the addresses. If that
 * fails, the request succeeds without them and {@link VirtualIpEnabler} keeps trying.
 * Thread-safe.
 */
public final class VirtualIpActivation {

    static final Command ENABLE =
            new Command(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(1_024));

    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private final Consensus consensus;
    private final Timers timers;
    private final Predicate<String> settingStored;

    /** Set once an attempt has failed, so that a lasting failure delays only the first requests. */
    private volatile boolean failed;

    public VirtualIpActivation(ServerContext context) {
        this.consensus = context.consensus();
        this.timers = context.timers();
        this.settingStored = context.settingStored();
    }

    /**
     * Returns whether virtual IPs should be enabled now. A new or restored cluster first stores its ranges, because
     * services keep the addresses that they get.
     */
    boolean isDue(StateSnapshot state) {
        return VirtualIps.needsEnabling(state)
                && settingStored.test(VirtualIpRange.IPV4_SETTING)
                && settingStored.test(VirtualIpRange.IPV6_SETTING);
    }

    /** Enables virtual IPs if the cluster uses the mesh and this server is the leader. Never fails. */
    public Reply<Void> ensure() {
        StateSnapshot state = consensus.snapshot();
        if (failed
                || VirtualIps.isEnabled(state)
                || !isDue(state)
                || !consensus.leadership().leading()) {
            return Reply.done();
        }
        PendingReply<Void> reply = new PendingReply<>();
        AtomicBoolean finished = new AtomicBoolean();
        Runnable finish = () -> {
            if (finished.compareAndSet(false, true)) {
                failed = !VirtualIps.isEnabled(consensus.snapshot());
                reply.complete(Outcome.done());
            }
        };
        Timers.Timeout timeout = timers.schedule(MAX_WAIT, finish);
        consensus.apply(ENABLE, Consensus.ANY_TERM).whenDone(_ -> {
            timeout.cancel();
            finish.run();
        });
        return reply;
    }

    /** Returns a registration's reply, delayed by {@link #ensure} if the service is part of the mesh. */
    public <T> Reply<T> after(Reply<T> registration, boolean usesMesh) {
        return usesMesh ? registration.then(value -> ensure().map(_ -> value)) : registration;
    }

    public static boolean usesMesh(@Nullable NodeService service) {
        return service != null
                && (!CatalogTables.destination(service).isEmpty() || TerminatingGateways.isGateway(service));
    }
}
