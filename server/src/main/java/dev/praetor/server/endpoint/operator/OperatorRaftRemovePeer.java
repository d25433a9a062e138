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
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes a Raft peer by ID or address (http-api.md row 113). */
public final class OperatorRaftRemovePeer implements ServiceMethod<RaftRemovePeerRequest, Nothing> {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.operator");

    private final Consensus consensus;
    private final String fieldName;
    private final Function<RaftRemovePeerRequest, String> field;
    private final Function<Member, String> property;

    private OperatorRaftRemovePeer(
            Consensus consensus,
            String fieldName,
            Function<RaftRemovePeerRequest, String> field,
            Function<Member, String> property) {
        this.consensus = consensus;
        this.fieldName = fieldName;
        this.field = field;
        this.property = property;
    }

    public static OperatorRaftRemovePeer byId(Consensus consensus) {
        return new OperatorRaftRemovePeer(consensus, "id", RaftRemovePeerRequest::id, Member::id);
    }

    public static OperatorRaftRemovePeer byAddress(Consensus consensus) {
        return new OperatorRaftRemovePeer(consensus, "address", RaftRemovePeerRequest::address, Member::address);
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
        return consensus.removeMember(found.id()).map(removed -> {
            LOG.atWarn().addKeyValue(fieldName, value).log("Removed Raft peer");
            return Responses.unshared(Nothing.INSTANCE);
        });
    }
}
