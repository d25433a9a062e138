package dev.praetor.mesh.dataplane;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.envoy.common.AccessLogs;
import dev.praetor.envoy.type.EncodingException;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.mesh.dataplane.DataplaneProto.BootstrapRequest;
import dev.praetor.mesh.dataplane.DataplaneProto.BootstrapResponse;
import dev.praetor.mesh.dataplane.DataplaneProto.FeatureSupport;
import dev.praetor.mesh.dataplane.DataplaneProto.FeaturesResponse;
import dev.praetor.mesh.source.Registration;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Implements the dataplane service from a server's own state (wire-grpc.md section 7.1).
 *
 * @param permissions resolves a token
 */
public record DataplaneService(
        String datacenter, Function<String, Reply<Permissions>> permissions, Supplier<StateSnapshot> state) {

    private static final Status NO_TOKEN = new Status(
            Code.UNAUTHENTICATED,
            "An ACL token must be provided (via the `x-consul-token` metadata field) to call this endpoint");

    /** Everything but FIPS. */
    private static final FeaturesResponse FEATURES = new FeaturesResponse(List.of(
            new FeatureSupport(1, true),
            new FeatureSupport(2, true),
            new FeatureSupport(3, true),
            new FeatureSupport(4, false)));

    /** Handles {@code GetSupportedDataplaneFeatures}. */
    @SuppressWarnings("ReferenceEquality") // With ACLs disabled, all callers share one instance.
    public void features(Request request, Responder responder) {
        authorized(request, responder, granted -> {
            if (granted != Permissions.UNLIMITED && !granted.hasToken()) {
                responder.end(NO_TOKEN);
            } else {
                responder.respond(DataplaneProto.FEATURES_RESPONSE.frame(FEATURES));
            }
        });
    }

    /** Handles {@code GetEnvoyBootstrapParams}. */
    public void bootstrapParams(Request request, Responder responder) {
        BootstrapRequest message = DataplaneProto.BOOTSTRAP_REQUEST.decode(request.message());
        authorized(request, responder, granted -> bootstrapParams(message, granted, responder));
    }

    private void bootstrapParams(BootstrapRequest request, Permissions granted, Responder responder) {
        String nodeId = Objects.requireNonNullElse(request.nodeId(), "");
        String nodeName = Objects.requireNonNullElse(request.nodeName(), "");
        if (nodeId.isEmpty() && nodeName.isEmpty()) {
            responder.end(new Status(Code.INVALID_ARGUMENT, "Node ID or name required to lookup the service"));
            return;
        }
        StateSnapshot snapshot = state.get();
        Node node = nodeId.isEmpty() ? CatalogReads.node(snapshot, nodeName) : CatalogReads.nodeById(snapshot, nodeId);
        if (node == null) {
            responder.end(new Status(Code.NOT_FOUND, "node not found"));
            return;
        }
        String id = request.serviceId().isEmpty() ? request.proxyId() : request.serviceId();
        ServiceInstance instance = CatalogReads.service(snapshot, node.node(), id);
        if (instance == null) {
            responder.end(new Status(Code.NOT_FOUND, "Service not found"));
            return;
        }
        granted.require(Resource.SERVICE, Access.READ, instance.service().service());
        NodeService proxy = CentralConfig.apply(ConfigTables.lookup(snapshot), instance.service());
        String identity = Registration.identityOf(proxy);
        responder.respond(DataplaneProto.BOOTSTRAP_RESPONSE.frame(new BootstrapResponse(
                identity,
                "default",
                "default",
                datacenter,
                Objects.requireNonNullElse(proxy.proxy().config(), Map.of()),
                node.node(),
                AccessLogs.adminJson(proxy.proxy().accessLogs()),
                identity)));
    }

    private void authorized(Request request, Responder responder, Consumer<Permissions> handler) {
        permissions
                .apply(request.token())
                .then(granted -> {
                    handler.accept(granted);
                    return Reply.done();
                })
                .whenDone(outcome -> {
                    if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                        responder.end(statusOf(cause));
                    }
                });
    }

    private static Status statusOf(Throwable cause) {
        if (cause instanceof EncodingException invalid) {
            return new Status(Code.FAILED_PRECONDITION, "invalid access log settings: " + invalid.getMessage());
        }
        if (!(cause instanceof RpcException)) {
            Tasks.failed("dataplane", cause);
        }
        return RpcStatuses.of(cause);
    }
}
