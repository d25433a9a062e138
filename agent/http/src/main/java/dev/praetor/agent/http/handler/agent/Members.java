package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.function.Function;

/**
 * {@code GET /v1/agent/members}. While servers of different Raft clusters share the pool, a header gives the number of
 * clusters and each server has a tag that names its cluster.
 */
public record Members(CommonParameters parameters, AgentDescription agent) implements LocalHandler {

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        boolean wan = !request.parameters().text("wan").isEmpty();
        String segment = request.parameters().text("segment");
        if (wan && !segment.isEmpty() && !segment.equals("_all")) {
            throw new HttpError(400, "Cannot provide a segment with wan=true");
        }
        parameters.rejectPartition(request);
        if (!segment.isEmpty() && !segment.equals("_all")) {
            throw new HttpError(500, "Network segments are not supported in this version of Consul");
        }
        return permissions -> Reply.of(response(request, wan, permissions));
    }

    private Response response(Request request, boolean wan, Permissions permissions) {
        Pool pool = wan ? agent.pools().wan() : agent.pools().lan();
        List<Member> all = pool == null ? List.of() : pool.members();
        List<Member> visible = all.stream()
                .filter(member -> permissions.allows(Resource.NODE, Access.READ, member.name()))
                .toList();
        Filter<MemberView> filter = CommonParameters.filter(request, MemberSelectors.ALL);
        int clusters = RaftClusters.conflicting(all).size();
        Function<Member, MemberView> usual = clusters == 0 ? MemberView::of : MemberView::withCluster;
        List<MemberView> views = visible.stream()
                .map(request.parameters().has("builds") ? MemberView::withBuild : usual)
                .filter(filter)
                .toList();
        JsonWriter out = new JsonWriter();
        out.list(pool == null && !agent.server() ? null : views, MemberViewCodec.INSTANCE);
        Response response =
                QueryMetaHeaders.filtered(Response.json(out.toByteArray()), permissions, visible.size() < all.size());
        return clusters == 0 ? response : response.with("X-Praetor-Raft-Clusters", Integer.toString(clusters));
    }
}
