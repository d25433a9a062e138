package dev.praetor.state.catalog;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Map;

/**
 * Like {@link ListServices}, for a caller that cannot read every node. A name or tag is listed only if a readable instance
 * has it. The query holds the permissions, so that it need not build every instance for a later filter.
 */
public record ListReadableServices(Scope scope, Map<String, String> nodeMeta, Authorizer authorizer)
        implements Query<ListReadableServices.Result> {

    /** The tags by service name, and whether the permissions or the metadata have excluded an instance. */
    public record Result(Map<String, List<String>> services, boolean incomplete) {}

    public ListReadableServices {
        nodeMeta = Map.copyOf(nodeMeta);
    }

    @Override
    public Indexed<Result> run(StateSnapshot snapshot) {
        ServicesOnNodes found = ServicesOnNodes.of(
                snapshot,
                scope,
                node -> CatalogReads.matches(node.meta(), nodeMeta)
                        && authorizer.allows(Resource.NODE, Access.READ, node.node()));
        boolean denied =
                found.tags().keySet().removeIf(name -> !authorizer.allows(Resource.SERVICE, Access.READ, name));
        return snapshot.indexed(
                Math.max(
                        snapshot.table(CatalogTables.NODES).lastChange(scope),
                        snapshot.table(CatalogTables.SERVICES).lastChange(scope)),
                new Result(found.tags(), denied || found.omitsInstances()));
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(List.of(CatalogTables.NODES.interest(scope), CatalogTables.SERVICES.interest(scope)));
    }

    @Override
    public long retainedBytes() {
        return authorizer.retainedBytes();
    }
}
