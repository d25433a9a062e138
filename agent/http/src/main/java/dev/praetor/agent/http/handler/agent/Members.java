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
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * {@code GET /v1/agent/members}. While servers of different Raft clusters share the pool, a header gives the number of
 * clusters and each server has a tag that names its cluster. Another header says why agents without gossip may be missing.
 */
public record Members(CommonParameters parameters, AgentDescription agent, RemoteMembers remote)
        implements LocalHandler {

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
        return permissions -> respond(request, wan, permissions);
    }

    private Reply<Response> respond(Request request, boolean wan, Permissions permissions) {
        Pool pool = wan ? agent.pools().wan() : agent.pools().lan();
        List<Member> local = pool == null ? List.of() : pool.members();
        if (pool == null && !agent.server()) {
            CommonParameters.filter(request, MemberSelectors.ALL);
            return Reply.of(Response.json(JsonWriter.encode(JsonWriter::nullValue)));
        }
        Output output =
                new Output(request, permissions, RaftClusters.conflicting(local).size());
        if (wan || pool == null || !RemoteMembers.exist(pool.self(), local)) {
            return Reply.of(output.finish(local, RemoteMembers.Listing.COMPLETE));
        }
        // If an agent has changed its kind, the server knows which entry applies.
        Set<String> remaining =
                local.stream().map(member -> key(member)).collect(Collectors.toCollection(HashSet::new));
        return remote.list(pool, parameters.token(request), parameters.caller(request), member -> {
                    remaining.remove(key(member));
                    output.add(member);
                })
                .then(listing -> Reply.by(
                        remote.executor(),
                        () -> output.finish(
                                local.stream()
                                        .filter(member -> remaining.contains(key(member)))
                                        .toList(),
                                listing)));
    }

    private static String key(Member member) {
        return member.name().toLowerCase(Locale.ROOT);
    }

    /** Encodes members as they arrive, so that only their JSON is held. Used by one thread at a time. */
    private static final class Output {

        private final Permissions permissions;
        private final int clusters;
        private final Filter<MemberView> filter;
        private final Function<Member, MemberView> view;
        private final JsonWriter out = new JsonWriter();
        private boolean hidden;

        Output(Request request, Permissions permissions, int clusters) {
            this.permissions = permissions;
            this.clusters = clusters;
            filter = CommonParameters.filter(request, MemberSelectors.ALL);
            Function<Member, MemberView> usual = clusters == 0 ? MemberView::of : MemberView::withCluster;
            view = request.parameters().has("builds") ? MemberView::withBuild : usual;
            out.beginArray();
        }

        void add(Member member) {
            if (!permissions.allows(Resource.NODE, Access.READ, member.name())) {
                hidden = true;
                return;
            }
            MemberView shown = view.apply(member);
            if (filter.test(shown)) {
                out.value(shown, MemberViewCodec.INSTANCE);
            }
        }

        Response finish(List<Member> local, RemoteMembers.Listing listing) {
            local.forEach(this::add);
            out.endArray();
            Response response = QueryMetaHeaders.filtered(
                    Response.json(out.toByteArray()), permissions, hidden || listing.filtered());
            if (!listing.incomplete().isEmpty()) {
                response = response.with("X-Praetor-Members-Incomplete", listing.incomplete());
            }
            return clusters == 0 ? response : response.with("X-Praetor-Raft-Clusters", Integer.toString(clusters));
        }
    }
}
