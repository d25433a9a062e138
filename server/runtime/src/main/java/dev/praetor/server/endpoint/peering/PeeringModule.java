package dev.praetor.server.endpoint.peering;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.peering.PeerStreams;
import dev.praetor.server.peering.PeeringLeader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Cluster peering. Thread-safe. */
public final class PeeringModule implements ServerModule {

    private final boolean enabled;
    private final PeerStreams.@Nullable Factory transport;
    private volatile @Nullable PeeringLeader leader;

    /** @param transport null if the server has no agent, and so runs no streams */
    public PeeringModule(boolean enabled, PeerStreams.@Nullable Factory transport) {
        this.enabled = enabled;
        this.transport = enabled ? transport : null;
    }

    public PeeringLeader leader() {
        return Objects.requireNonNull(leader);
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add(
                "peering",
                (_, changes) -> {
                    PeeringLeader registered = leader;
                    if (registered != null) {
                        registered.committed(changes);
                    }
                },
                _ -> {});
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        PeeringLeader task =
                registry.leaderTask("peering", executor -> new PeeringLeader(context, executor, transport));
        leader = task;
        PeeringReads reads = new PeeringReads(context.watches(), task, context.datacenter());
        PeeringWrites writes = new PeeringWrites(context, task);
        Runnable available = this::requireEnabled;
        registry.method(PeeringMethods.LIST, available, reads::list);
        registry.method(PeeringMethods.READ, available, reads::read);
        registry.method(PeeringMethods.TRUST_BUNDLE_READ, reads::bundle);
        registry.method(PeeringMethods.TRUST_BUNDLES_BY_SERVICE, reads::bundlesByService);
        registry.method(PeeringMethods.EXPORTED_SERVICES, reads::exports);
        registry.method(PeeringMethods.IMPORTED_SERVICES, reads::imports);
        registry.method(PeeringMethods.EXPORTED_PEERED_SERVICES, reads::exportedChains);
        registry.method(PeeringMethods.PEERED_UPSTREAMS, reads::peeredUpstreams);
        registry.method(PeeringMethods.GENERATE_TOKEN, available, writes::generateToken);
        registry.method(PeeringMethods.ESTABLISH, available, writes::establish);
        registry.method(PeeringMethods.DELETE, available, writes::delete);
        registry.method(PeeringMethods.EXCHANGE_SECRET, available, (request, _) -> writes.exchangeSecret(request));
    }

    private void requireEnabled() {
        if (!enabled) {
            throw new RpcException(ErrorCode.PEERING_DISABLED, PeeringErrors.DISABLED);
        }
    }
}
