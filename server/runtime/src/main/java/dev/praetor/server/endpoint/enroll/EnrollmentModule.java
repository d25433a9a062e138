package dev.praetor.server.endpoint.enroll;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.SignedResponse;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.EnrollmentMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.server.ca.MeshCa;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.acl.AclModule;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Serves client agents that have no certificate yet (semantics.md 14.3). */
public final class EnrollmentModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Enrollment enrollment = context.settings().connect().enrollment();
        registry.method(
                EnrollmentMethods.AUTO_ENCRYPT,
                () -> policy(enrollment),
                (request, permissions) -> autoEncrypt(context, policy(enrollment), request, permissions));
        registry.method(
                EnrollmentMethods.AUTO_CONFIG,
                (request, _) -> enrollment
                        .autoConfig(request, new LeaderCredentials(context))
                        .map(Responses::unshared));
    }

    private static Enrollment.TlsPolicy policy(Enrollment enrollment) {
        Enrollment.TlsPolicy policy = enrollment.autoEncrypt();
        if (policy == null) {
            throw new RpcException(
                    ErrorCode.ENROLLMENT_DISABLED,
                    "AutoEncrypt.AllowTLS must be enabled in order to use this endpoint");
        }
        return policy;
    }

    private static Reply<RpcResponse<SignedResponse>> autoEncrypt(
            ServerContext context, Enrollment.TlsPolicy policy, CASignRequest request, Permissions permissions) {
        MeshCa ca = context.meshCa();
        return ca.signForAgentWith(request.csr(), permissions)
                .then(certificate -> ca.roots()
                        .map(roots -> Responses.unshared(new SignedResponse(
                                certificate, roots, policy.cas(), "", policy.verifyServerHostname()))));
    }

    private record LeaderCredentials(ServerContext context) implements Enrollment.Credentials {

        @Override
        public Reply<IndexedCARoots> roots() {
            return context.meshCa().roots();
        }

        @Override
        public Reply<IssuedCert> certificate(String node, String csrPem) {
            return context.meshCa().signForAgent(csrPem, node);
        }

        @Override
        public Reply<String> token(String node) {
            return AclModule.createNodeToken(context, node, "Auto Config Token for Node " + GoQuote.quote(node));
        }
    }
}
