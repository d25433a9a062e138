package dev.praetor.model.query.template;

import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.QueryFailoverTarget;
import dev.praetor.model.query.ServiceQuery;
import dev.praetor.model.query.ServiceQueryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Visits the strings of a service query, all of which may contain interpolations. */
final class ServiceTexts {

    private ServiceTexts() {}

    /**
     * Returns a copy with every string mapped, in the order in which errors are reported.
     *
     * @param change receives the path, such as {@code .Tags[0]}, and the string
     */
    static ServiceQuery replaced(ServiceQuery service, BinaryOperator<String> change) {
        return new ServiceQueryBuilder()
                .service(change.apply(".Service", service.service()))
                .samenessGroup(change.apply(".SamenessGroup", service.samenessGroup()))
                .failover(failover(service.failover(), change))
                .onlyPassing(service.onlyPassing())
                .ignoreCheckIds(list(".IgnoreCheckIDs", service.ignoreCheckIds(), change))
                .near(change.apply(".Near", service.near()))
                .tags(list(".Tags", service.tags(), change))
                .nodeMeta(map(".NodeMeta", service.nodeMeta(), change))
                .serviceMeta(map(".ServiceMeta", service.serviceMeta(), change))
                .connect(service.connect())
                .peer(change.apply(".Peer", service.peer()))
                .build();
    }

    private static QueryFailoverOptions failover(QueryFailoverOptions failover, BinaryOperator<String> change) {
        List<String> datacenters = list(".Failover.Datacenters", failover.datacenters(), change);
        List<QueryFailoverTarget> targets = failover.targets();
        if (targets == null) {
            return new QueryFailoverOptions(failover.nearestN(), datacenters, null);
        }
        List<QueryFailoverTarget> changed = new ArrayList<>(targets.size());
        for (QueryFailoverTarget target : targets) {
            String path = ".Failover.Targets[" + changed.size() + "]";
            changed.add(new QueryFailoverTarget(
                    change.apply(path + ".Peer", target.peer()),
                    change.apply(path + ".Datacenter", target.datacenter())));
        }
        return new QueryFailoverOptions(failover.nearestN(), datacenters, List.copyOf(changed));
    }

    private static @Nullable List<String> list(
            String path, @Nullable List<String> strings, BinaryOperator<String> change) {
        if (strings == null) {
            return null;
        }
        List<String> changed = new ArrayList<>(strings.size());
        for (String text : strings) {
            changed.add(change.apply(path + "[" + changed.size() + "]", text));
        }
        return List.copyOf(changed);
    }

    private static @Nullable Map<String, String> map(
            String path, @Nullable Map<String, String> strings, BinaryOperator<String> change) {
        if (strings == null) {
            return null;
        }
        Map<String, String> changed = new TreeMap<>(strings);
        changed.replaceAll((key, text) -> change.apply(path + "[" + key + "]", text));
        return Map.copyOf(changed);
    }
}
