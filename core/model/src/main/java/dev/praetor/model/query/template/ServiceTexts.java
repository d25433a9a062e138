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
     * @param mapper receives the path, such as {@code .Tags[0]}, and the string
     */
    static ServiceQuery mapStrings(ServiceQuery service, BinaryOperator<String> mapper) {
        return new ServiceQueryBuilder()
                .service(mapper.apply(".Service", service.service()))
                .samenessGroup(mapper.apply(".SamenessGroup", service.samenessGroup()))
                .failover(failover(service.failover(), mapper))
                .onlyPassing(service.onlyPassing())
                .ignoreCheckIds(list(".IgnoreCheckIDs", service.ignoreCheckIds(), mapper))
                .near(mapper.apply(".Near", service.near()))
                .tags(list(".Tags", service.tags(), mapper))
                .nodeMeta(map(".NodeMeta", service.nodeMeta(), mapper))
                .serviceMeta(map(".ServiceMeta", service.serviceMeta(), mapper))
                .connect(service.connect())
                .peer(mapper.apply(".Peer", service.peer()))
                .build();
    }

    private static QueryFailoverOptions failover(QueryFailoverOptions failover, BinaryOperator<String> mapper) {
        List<String> datacenters = list(".Failover.Datacenters", failover.datacenters(), mapper);
        List<QueryFailoverTarget> targets = failover.targets();
        if (targets == null) {
            return new QueryFailoverOptions(failover.nearestN(), datacenters, null);
        }
        List<QueryFailoverTarget> changed = new ArrayList<>(targets.size());
        for (QueryFailoverTarget target : targets) {
            String path = ".Failover.Targets[" + changed.size() + "]";
            changed.add(new QueryFailoverTarget(
                    mapper.apply(path + ".Peer", target.peer()),
                    mapper.apply(path + ".Datacenter", target.datacenter())));
        }
        return new QueryFailoverOptions(failover.nearestN(), datacenters, List.copyOf(changed));
    }

    private static @Nullable List<String> list(
            String path, @Nullable List<String> strings, BinaryOperator<String> mapper) {
        if (strings == null) {
            return null;
        }
        List<String> changed = new ArrayList<>(strings.size());
        for (String text : strings) {
            changed.add(mapper.apply(path + "[" + changed.size() + "]", text));
        }
        return List.copyOf(changed);
    }

    private static @Nullable Map<String, String> map(
            String path, @Nullable Map<String, String> strings, BinaryOperator<String> mapper) {
        if (strings == null) {
            return null;
        }
        Map<String, String> changed = new TreeMap<>(strings);
        changed.replaceAll((key, text) -> mapper.apply(path + "[" + key + "]", text));
        return Map.copyOf(changed);
    }
}
