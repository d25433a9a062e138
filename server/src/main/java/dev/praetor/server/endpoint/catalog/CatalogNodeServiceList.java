package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServiceSelectors;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.removal.PendingRemoval;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.server.auth.Rights;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.endpoint.Visible;
import dev.praetor.server.endpoint.removal.Marks;
import dev.praetor.server.route.Answer;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListNodeServices;
import java.time.Instant;
import java.util.List;

/** Reads a node, by name or ID, with its services as a list; neither when it is unknown. Whoever may write the node, as its agent, hears what was removed. */
public final class CatalogNodeServiceList implements ServiceMethod<NodeSpecificRequest, IndexedNodeServiceList> {

    private final Watches watches;
    private final Proposals proposals;
    private final Clock clock;

    public CatalogNodeServiceList(Watches watches, Proposals proposals, Clock clock) {
        this.watches = watches;
        this.proposals = proposals;
        this.clock = clock;
    }

    @Override
    public Reply<Answer<IndexedNodeServiceList>> call(NodeSpecificRequest request, Rights rights) {
        if (request.node().isEmpty()) {
            return Reply.failed(new RpcException("Must provide node"));
        }
        Reply<Answer<IndexedNodeServiceList>> services = watches.read(
                Read.row(
                                new ListNodeServices(request.node()),
                                new Matching(Filters.expression(request.options(), NodeServiceSelectors.ALL)),
                                IndexedNodeServiceList::new)
                        .ofPeer(request.peerName())
                        .seenBy(rights, Visible.NODE_SERVICE_LIST),
                request.options());
        return request.peerName().isEmpty()
                        && new StoredPermissions(rights, proposals.state()).allowsNodeWrite(request.node())
                ? services.map(answer -> withRemovals(answer, request.node()))
                : services;
    }

    /** The removals are read after the services: whoever finds a service missing finds the mark that says why. */
    private Answer<IndexedNodeServiceList> withRemovals(Answer<IndexedNodeServiceList> answer, String node) {
        List<PendingRemoval> removals =
                Marks.pending(proposals.state(), node, Instant.ofEpochMilli(clock.wallMillis()));
        if (removals.isEmpty()) {
            return answer;
        }
        IndexedNodeServiceList found = answer.value();
        return new Answer<>(
                new IndexedNodeServiceList(found.nodeServices(), removals, found.meta()), answer.encodings());
    }

    /** The services that an expression lets through. With one there is always a list. */
    record Matching(Filter<NodeService> expression) implements ViewRule<NodeServiceList, NodeServiceList> {

        @Override
        public NodeServiceList see(NodeServiceList found) {
            if (expression.isEmpty()) {
                return found;
            }
            List<NodeService> services = found.services() == null ? List.of() : found.services();
            return new NodeServiceList(found.node(), Filters.keep(services, expression));
        }
    }
}
