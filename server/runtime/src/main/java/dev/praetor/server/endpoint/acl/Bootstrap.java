package dev.praetor.server.endpoint.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLInitialTokenBootstrapRequest;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBootstrapRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.server.auth.BuiltinPolicies;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ApplyBootstrap;
import dev.praetor.state.acl.Builtin;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the initial management token (semantics.md 11.5). Bootstrapping again requires a reset file on the leader.
 * Thread-safe.
 */
final class Bootstrap {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.acl");

    private final AclTools tools;
    private final ResetFile resetFile;

    Bootstrap(AclTools tools, ResetFile resetFile) {
        this.tools = tools;
        this.resetFile = resetFile;
    }

    Reply<RpcResponse<ACLToken>> call(ACLInitialTokenBootstrapRequest request) {
        if (!tools.primary().isPrimary()) {
            // Consul's message. The real reason is that only the primary datacenter can bootstrap.
            throw new RpcException(ErrorCode.ACL_DISABLED, "ACL support disabled");
        }
        long resetIndex = ApplyBootstrap.resetIndex(tools.state());
        if (resetIndex == 0 && !tools.settings().seedToken().get().isEmpty()) {
            throw new TryAgainException("the management token from praetor init is not stored yet");
        }
        long specifiedIndex = resetIndex == 0 ? 0 : resetFile.index();
        String resetIndexText = Long.toUnsignedString(resetIndex);
        if (resetIndex != 0 && specifiedIndex == 0) {
            throw new RpcException(
                    ErrorCode.ALREADY_BOOTSTRAPPED,
                    ApplyBootstrap.NOT_ALLOWED + " (reset index: " + resetIndexText + ")");
        }
        if (specifiedIndex != resetIndex) {
            throw new RpcException("Invalid bootstrap reset index (specified " + Long.toUnsignedString(specifiedIndex)
                    + ", reset index: " + resetIndexText + ")");
        }
        ACLToken token = ContentHash.with(new ACLTokenBuilder()
                .accessorId(tools.newId())
                .secretId(secret(request.bootstrapSecret()))
                .description("Bootstrap Token (Global Management)")
                .policies(List.of(new ACLLink(Builtin.MANAGEMENT.id(), Builtin.MANAGEMENT.name())))
                .createTime(tools.now())
                .build());
        resetFile.delete();
        return ensureBuiltinPolicies()
                .then(_ -> tools.proposals()
                        .propose(MessageType.ACL_BOOTSTRAP, new ACLTokenBootstrapRequest(token, resetIndex), ""))
                .map(_ -> {
                    LOG.info("ACL bootstrap completed");
                    return Responses.unshared(tools.readBack(AclTables.TOKENS, token.accessorId()));
                });
    }

    /** A bootstrap request can arrive before a new leader has created the built-in policies that the token links to. */
    private Reply<?> ensureBuiltinPolicies() {
        List<ACLPolicy> missing = BuiltinPolicies.missing(tools.state());
        return missing.isEmpty()
                ? Reply.of(missing)
                : tools.proposals().propose(MessageType.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(missing), "");
    }

    private String secret(String requested) {
        if (requested.isEmpty()) {
            return tools.newId();
        }
        String error = Uuids.validationError(requested);
        if (error != null) {
            throw new RpcException(error);
        }
        if (tools.isTaken(requested)) {
            throw new RpcException("Provided token cannot be used because a token with that secret already exists.");
        }
        return requested;
    }
}
