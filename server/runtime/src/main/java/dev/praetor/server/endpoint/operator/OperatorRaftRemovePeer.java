package dev.praetor.server.endpoint.operator;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.operator.RaftRemovePeerRequest;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a Raft peer by ID or address (http-api.md row 113). The leader leaves its own removal to a successor, so it is
 * removed only once another server has shown that it can lead.
 */
public final class OperatorRaftRemovePeer implements ServiceMethod<RaftRemovePeerRequest, Nothing> {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.operator");

    private final Consensus consensus;
    private final String self;
    private final String fieldName;
    private final Function<RaftRemovePeerRequest, String> field;
    private final Function<Member, String> property;

    private OperatorRaftRemovePeer(
            Consensus consensus,
            String self,
            String fieldName,
            Function<RaftRemovePeerRequest, String> field,
            Function<Member, String> property) {
        this.consensus = consensus;
        this.self = self;
        this.fieldName = fieldName;
        this.field = field;
        this.property = property;
    }

    public static OperatorRaftRemovePeer byId(Consensus consensus, String self) {
        return new OperatorRaftRemovePeer(consensus, self, "id", RaftRemovePeerRequest::id, Member::id);
    }

    public static OperatorRaftRemovePeer byAddress(Consensus consensus, String self) {
        return new OperatorRaftRemovePeer(consensus, self, "address", RaftRemovePeerRequest::address, Member::address);
    }

    @Override
    public Reply<RpcResponse<Nothing>> call(RaftRemovePeerRequest request, Permissions permissions) {
        String value = field.apply(request);
        Member found = null;
        long otherVoters = 0;
        for (Member member : consensus.members()) {
            if (property.apply(member).equals(value)) {
                found = member;
            } else if (member.voter()) {
                otherVoters++;
            }
        }
        if (found == null) {
            return Reply.failed(new RpcException(
                    fieldName + " " + GoQuote.quote(value) + " was not found in the Raft configuration"));
        }
        if (otherVoters == 0) {
            return Reply.failed(new RpcException("need at least one voter in configuration: {[]}"));
        }
        if (found.id().equals(self)) {
            return handOver();
        }
        return consensus.removeMember(found.id()).map(removed -> {
            LOG.atWarn().addKeyValue(fieldName, value).log("Removed Raft peer");
            return Responses.unshared(Nothing.INSTANCE);
        });
    }

    /** Always fails. After a transfer, the error sends the request on to the new leader. */
    private <T> Reply<T> handOver() {
        LOG.info("transferring leadership before this server is removed");
        return consensus
                .transferLeadership("")
                .otherwise(cause -> Reply.failed(
                        cause instanceof NotLeaderException
                                ? cause
                                : new RpcException("the leader was not removed, because no other voter took over: "
                                        + cause.getMessage())))
                .then(_ -> Reply.failed(new NotLeaderException("node is not the leader")));
    }
}
