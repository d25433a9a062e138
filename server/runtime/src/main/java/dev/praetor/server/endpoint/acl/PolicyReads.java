package dev.praetor.server.endpoint.acl;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLPolicyBatchResponse;
import dev.praetor.model.acl.ACLPolicyGetRequest;
import dev.praetor.model.acl.ACLPolicyListRequest;
import dev.praetor.model.acl.ACLPolicyListResponse;
import dev.praetor.model.acl.ACLPolicyListStub;
import dev.praetor.model.acl.ACLPolicyResponse;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.GetAclRow;
import dev.praetor.state.acl.GetAclRows;
import dev.praetor.state.acl.ListAclRows;

/** Reads policies (http-api.md rows 5, 7 and 10). Thread-safe. */
record PolicyReads(Watches watches) {

    Reply<RpcResponse<ACLPolicyResponse>> get(ACLPolicyGetRequest request, Permissions permissions) {
        boolean byName = request.policyId().isEmpty();
        if (!byName) {
            AclIds.require(request.policyId(), "policy");
        }
        return watches.read(
                Read.row(
                                new GetAclRow<>(
                                        AclTables.POLICIES,
                                        byName ? AclTables.POLICIES_BY_NAME : null,
                                        byName ? request.policyName() : request.policyId()),
                                ACLPolicyResponse::new)
                        .authorizedFor(permissions),
                request.options());
    }

    Reply<RpcResponse<ACLPolicyListResponse>> list(ACLPolicyListRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new ListAclRows<>(AclTables.POLICIES, AclTables.POLICIES_BY_NAME),
                                (policies, meta) -> new ACLPolicyListResponse(
                                        policies.stream().map(PolicyReads::stub).toList(), meta))
                        .authorizedFor(permissions),
                request.options());
    }

    private static ACLPolicyListStub stub(ACLPolicy policy) {
        return new ACLPolicyListStub(
                policy.id(),
                policy.name(),
                policy.description(),
                policy.datacenters(),
                policy.hash(),
                policy.raftIndex());
    }

    /** Returns policies for replication to another datacenter. */
    Reply<RpcResponse<ACLPolicyBatchResponse>> batch(ACLPolicyBatchGetRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new GetAclRows<>(AclTables.POLICIES, Lists.orEmpty(request.policyIds())),
                                ACLPolicyBatchResponse::new)
                        .authorizedFor(permissions),
                request.options());
    }
}
