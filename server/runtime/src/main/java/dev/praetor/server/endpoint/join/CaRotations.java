package dev.praetor.server.endpoint.join;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.ClusterCaStatus;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.IndexedClusterTrust;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.NodeProof;
import dev.praetor.protocol.ClusterCaMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.join.ClusterCaReport;
import dev.praetor.server.join.RotationPlanner;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.watch.Read;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.join.GetClusterTrust;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.RotationTables;
import java.time.Instant;
import java.util.Optional;

/** The methods that start, follow and confirm rotations of the cluster CA. Thread-safe. */
record CaRotations(ServerContext context, Enrollments nodes) {
    void register(ModuleRegistry registry) {
        registry.method(
                ClusterCaMethods.ROTATE,
                (request, _) -> rotate(request.rotation()).map(Responses::unshared));
        registry.method(
                ClusterCaMethods.STATUS,
                (request, _) ->
                        context.watches().once(this::status, request.options()).map(Responses::unshared));
        registry.method(
                ClusterCaMethods.TRUST,
                (request, _) -> context.watches()
                        .read(
                                Read.row(
                                        new GetClusterTrust(),
                                        (trust, meta) -> new IndexedClusterTrust(trust.orElse(null), meta)),
                                request.options()));
        registry.method(
                ClusterCaMethods.CONFIRM, (proof, _) -> confirm(proof).map(_ -> Responses.unshared(proof.csr())));
    }

    private ClusterCaStatus status(StateSnapshot state) {
        return ClusterCaReport.status(state, context.members().members());
    }

    private Reply<ClusterCaStatus> rotate(CaRotationOptions options) {
        StateSnapshot state = context.proposals().state();
        Instant now = Instant.ofEpochMilli(context.clock().wallMillis());
        return nodes.offload(() -> Optional.ofNullable(RotationPlanner.plan(state, options, now)))
                .then(planned -> planned.isEmpty()
                        ? Reply.done()
                        : propose(CaRotationCommand.start(RotationTables.step(state), planned.get())))
                .then(_ -> nodes.offload(() -> status(context.proposals().state())));
    }

    private Reply<Void> confirm(NodeProof proof) {
        StateSnapshot state = context.proposals().state();
        return nodes.offload(() -> confirmingNode(state, proof))
                .then(node -> RotationTables.hasConfirmed(state, node)
                        ? Reply.done()
                        : propose(CaRotationCommand.confirm(proof.csr(), node)));
    }

    private EnrolledNode confirmingNode(StateSnapshot state, NodeProof proof) {
        EnrolledNode node = nodes.authenticate(state, ClusterCaMethods.CONFIRM.name(), proof);
        CaRotation rotation = RotationTables.rotation(state);
        if (rotation == null || rotation.isDone() || !rotation.trust().step().equals(proof.csr())) {
            throw new RpcException(ErrorCode.CONFLICT, JoinErrors.OTHER_PHASE);
        }
        if (rotation.trust().requiresReissue(Certificate.parse(proof.certificate()))) {
            throw new RpcException(
                    ErrorCode.CONFLICT, JoinErrors.CONFLICT + "the node's certificate is still from the old CA");
        }
        return node;
    }

    private Reply<Void> propose(CaRotationCommand command) {
        return context.proposals()
                .propose(JoinStateModule.CA_ROTATION, command, "")
                .then(_ -> Reply.done());
    }
}
