package dev.praetor.server.endpoint.query;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.QueryFailoverTarget;
import java.util.ArrayList;
import java.util.List;

/** Chooses the failover targets of a query that found no local instances (semantics.md row 9.5). Pure. */
public final class FailoverPlan {

    /** The maximum number of targets per execution. */
    public static final int MAX_TARGETS = 100;

    private FailoverPlan() {}

    /**
     * Returns the targets in the order to try them.
     *
     * @param others the other known datacenters, nearest first
     */
    static List<QueryFailoverTarget> of(QueryFailoverOptions options, List<String> others) {
        List<String> nearest = others.subList(0, Math.clamp(options.nearestN(), 0, others.size()));
        List<QueryFailoverTarget> targets = new ArrayList<>(datacenters(nearest));
        for (QueryFailoverTarget target : listed(options)) {
            String datacenter = target.datacenter();
            boolean known = others.contains(datacenter);
            if (datacenter.isEmpty() || known && nearest.contains(datacenter)) {
                if (!target.peer().isEmpty()) {
                    targets.add(target);
                }
            } else if (known) {
                targets.add(target);
            }
        }
        return List.copyOf(targets.subList(0, Math.min(MAX_TARGETS, targets.size())));
    }

    private static List<QueryFailoverTarget> listed(QueryFailoverOptions options) {
        List<String> datacenters = orEmpty(options.datacenters());
        return datacenters.isEmpty() ? orEmpty(options.targets()) : datacenters(datacenters);
    }

    private static List<QueryFailoverTarget> datacenters(List<String> names) {
        return names.stream().map(name -> new QueryFailoverTarget("", name)).toList();
    }
}
