package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Membership;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.explain.ExplainListingRequest;
import dev.praetor.model.explain.IndexedListingExplanation;
import dev.praetor.model.explain.ListingExplanation;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.AgentlessNode;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Explains why a node or instance is still in the catalog, and how to remove it permanently. */
public final class ExplainListing implements ServiceMethod<ExplainListingRequest, IndexedListingExplanation> {

    private final Watches watches;
    private final Membership members;
    private final Clock clock;
    private final OwnedListing owned;

    public ExplainListing(Watches watches, Membership members, Clock clock, AgentlessModule agentless) {
        this.owned = new OwnedListing(agentless, clock);
        this.watches = watches;
        this.members = members;
        this.clock = clock;
    }

    @Override
    public Reply<RpcResponse<IndexedListingExplanation>> call(ExplainListingRequest request, Permissions permissions) {
        Member member = member(request.node());
        Reply<Duration> untilReaped = member == null ? Reply.of(Duration.ZERO) : members.timeUntilReaped(member.name());
        return untilReaped.then(remaining -> watches.once(
                state -> Responses.unshared(new IndexedListingExplanation(
                        explain(request, permissions, state, member, remaining),
                        watches.metaSource().meta(state.index()))),
                request.options()));
    }

    private @Nullable Member member(String node) {
        return members.membersNamed(node).stream()
                .filter(member -> Names.same(member.name(), node))
                .findFirst()
                .orElse(null);
    }

    private @Nullable ListingExplanation explain(
            ExplainListingRequest request,
            Permissions permissions,
            StateSnapshot state,
            @Nullable Member member,
            Duration remaining) {
        Node node = CatalogReads.node(state, request.node());
        ServiceInstance instance = CatalogReads.service(state, request.node(), request.serviceId());
        new StoredPermissions(permissions, state).requireOnNode(Resource.NODE, Access.READ, request.node());
        if (node == null || (instance == null && !request.serviceId().isEmpty())) {
            return null;
        }
        if (instance != null) {
            permissions.require(
                    Resource.SERVICE, Access.READ, instance.service().service());
        }
        if (AgentlessNode.matches(state, node.node())) {
            return owned.explain(request.datacenter(), instance == null ? null : instance.service(), state);
        }
        boolean hadAgent = CatalogReads.check(state, node.node(), HealthCheck.SERF_HEALTH) != null;
        ListingExplainer explainer = new ListingExplainer(
                request.datacenter(),
                node.node(),
                instance == null ? null : instance.service(),
                member,
                hadAgent,
                remaining);
        return new ListingExplanation(
                node.node(),
                instance == null ? "" : instance.service().id(),
                instance == null ? "" : instance.service().service(),
                explainer.agent(),
                explainer.reason(),
                remaining.isZero()
                        ? ""
                        : Instant.ofEpochMilli(clock.wallMillis())
                                .plus(remaining)
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString(),
                instance == null ? "" : deregisterAfter(state, instance),
                explainer.removal());
    }

    /**
     * Returns the shortest deregistration timeout of the instance's checks. Only external checks store it in the
     * catalog; agents keep it locally.
     */
    private static String deregisterAfter(StateSnapshot state, ServiceInstance instance) {
        return CatalogReads.checks(state, instance.node(), instance.service().id()).stream()
                .map(HealthCheck::definition)
                .map(definition -> definition.deregisterCriticalServiceAfter())
                .filter(Duration::isPositive)
                .min(Duration::compareTo)
                .map(GoDuration::format)
                .orElse("");
    }
}
