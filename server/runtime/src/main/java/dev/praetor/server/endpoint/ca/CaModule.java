package dev.praetor.server.endpoint.ca;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.server.ca.MeshCa;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Read;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.connect.ListCaRoots;
import java.util.function.Supplier;

/** The mesh CA. */
public final class CaModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        MeshCa ca = registry.leaderTask("connect_ca", _ -> context.meshCa());
        if (!context.isPrimaryDatacenter() && context.settings().connect().enabled()) {
            registry.leaderTask(
                    "primary_root_watch", executor -> ca.primaryRootWatch(() -> primaryRunsConsul(context), executor));
        }
        registry.method(
                ConnectCaMethods.STORED_ROOTS,
                ca::requireEnabled,
                (request, _) -> readRoots(context, request.options()));
        registry.method(ConnectCaMethods.ROOTS, ca::requireEnabled, (request, _) -> roots(context, request.options()));
        registry.method(
                ConnectCaMethods.SIGN,
                ca::requireEnabled,
                (request, permissions) -> ca.sign(request, permissions).map(Responses::unshared));
        registry.method(
                ConnectCaMethods.SIGN_INTERMEDIATE,
                () -> requirePrimary(context),
                (request, _) -> ca.signIntermediate(request.csr()).map(Responses::unshared));
        registry.method(
                ConnectCaMethods.CONFIGURATION_GET,
                ca::requireEnabled,
                (request, _) -> configuration(context, request.options()));
        registry.method(ConnectCaMethods.CONFIGURATION_SET, ca::requireEnabled, (request, _) -> {
            CAConfiguration config = request.config();
            if (config == null) {
                throw new RpcException("missing CA configuration");
            }
            return ca.configure(config).map(_ -> Responses.unshared(Nothing.INSTANCE));
        });
    }

    private static boolean primaryRunsConsul(ServerContext context) {
        return context.pools().members().stream()
                .anyMatch(member -> member.status() == MemberStatus.ALIVE
                        && member.tag("dc").equals(context.settings().primary().name())
                        && !PraetorTag.isSet(member));
    }

    private static void requirePrimary(ServerContext context) {
        context.meshCa().requireEnabled();
        if (!context.isPrimaryDatacenter()) {
            throw new RpcException("not the primary datacenter");
        }
    }

    private static Reply<RpcResponse<IndexedCARoots>> roots(ServerContext context, QueryOptions options) {
        if (CaTables.trustDomain(context.consensus().snapshot()) != null) {
            return storedRoots(context, options);
        }
        return isStaleRead(context, options)
                ? context.meshCa().roots().map(Responses::unshared)
                : context.meshCa().initialize().then(_ -> storedRoots(context, options));
    }

    private static Reply<RpcResponse<IndexedCARoots>> readRoots(ServerContext context, QueryOptions options) {
        return context.watches()
                .read(
                        Read.row(
                                new ListCaRoots(),
                                (roots, meta) -> new IndexedCARoots(
                                        roots.activeRootId(), roots.trustDomain(), roots.roots(), meta)),
                        options);
    }

    private static Reply<RpcResponse<IndexedCARoots>> storedRoots(ServerContext context, QueryOptions options) {
        return readRoots(context, options).map(response -> {
            // A snapshot without a CA was restored during the query. The retry creates a new one.
            if (response.value().trustDomain().isEmpty()
                    && !response.value().meta().notModified()) {
                throw new TryAgainException(ErrorCode.CA_NOT_INITIALIZED, CaErrors.NOT_INITIALIZED);
            }
            return response;
        });
    }

    /** The configuration is readable even if its provider is not working. */
    private static Reply<RpcResponse<CAConfiguration>> configuration(ServerContext context, QueryOptions options) {
        Supplier<Boolean> stored = () -> CaTables.config(context.consensus().snapshot()) != null;
        Reply<Boolean> ready = stored.get()
                ? Reply.of(true)
                : context.meshCa()
                        .roots()
                        .map(_ -> true)
                        .otherwise(cause -> stored.get() ? Reply.of(true) : Reply.failed(cause));
        return ready.then(_ -> context.watches().once(CaModule::storedConfiguration, options))
                .map(Responses::unshared);
    }

    private static CAConfiguration storedConfiguration(StateSnapshot state) {
        CAConfiguration config = CaTables.config(state);
        if (config == null) {
            throw new TryAgainException(ErrorCode.CA_NOT_INITIALIZED, CaErrors.NOT_INITIALIZED);
        }
        return config;
    }

    private static boolean isStaleRead(ServerContext context, QueryOptions options) {
        return options.allowStale() && !context.consensus().leadership().leading();
    }
}
