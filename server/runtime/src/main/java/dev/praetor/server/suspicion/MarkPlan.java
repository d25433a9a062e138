package dev.praetor.server.suspicion;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServerService;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the marks for some doubted checks: on at most half of each group, in the order of the doubts. Pure. */
final class MarkPlan {

    private static final String NODE_IS_SILENT = "The node does not respond to gossip probes.";
    private static final String PROBE_IS_OVERDUE = "The probe is taking much longer than usual.";

    private record Group(Set<String> tags, String health) {}

    private record Candidate(ServiceInstance instance, List<HealthCheck> marks) {}

    private MarkPlan() {}

    static List<HealthCheck> marks(StateReader state, List<HealthCheck> doubted) {
        Map<String, Map<List<String>, Candidate>> byService = new LinkedHashMap<>();
        Map<String, Map<String, List<ServiceInstance>>> byNode = new HashMap<>();
        for (HealthCheck check : doubted) {
            String reason = check.checkId().equals(HealthCheck.SERF_HEALTH) ? NODE_IS_SILENT : PROBE_IS_OVERDUE;
            for (ServiceInstance instance : byNode.computeIfAbsent(check.node(), node -> dependents(state, node))
                    .getOrDefault(Names.lower(check.serviceId()), List.of())) {
                NodeService service = instance.service();
                byService
                        .computeIfAbsent(Names.lower(service.service()), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(
                                List.of(instance.node(), service.id()), _ -> new Candidate(instance, new ArrayList<>()))
                        .marks()
                        .add(Suspicions.uncertain(check, service.id(), reason));
            }
        }
        List<HealthCheck> marks = new ArrayList<>();
        byService.forEach((name, candidates) -> choose(state, name, candidates.values(), marks));
        return marks;
    }

    /**
     * Returns a node's instances by the owner of the checks that they depend on, which is empty for the node. The mesh
     * sends traffic to an instance's sidecar. The servers' own service belongs to member reconciliation.
     */
    private static Map<String, List<ServiceInstance>> dependents(StateReader state, String node) {
        Map<String, List<ServiceInstance>> byOwner = new HashMap<>();
        for (ServiceInstance instance : CatalogReads.services(state, node)) {
            NodeService service = instance.service();
            if (!ServerService.is(service)) {
                Stream.of("", service.id(), service.proxy().destinationServiceId())
                        .map(Names::lower)
                        .distinct()
                        .forEach(owner -> byOwner.computeIfAbsent(owner, _ -> new ArrayList<>())
                                .add(instance));
            }
        }
        return byOwner;
    }

    private static void choose(
            StateReader state, String service, Collection<Candidate> candidates, List<HealthCheck> marks) {
        Map<Group, Integer> sizes = new HashMap<>();
        Map<Group, Queue<Candidate>> waiting = new HashMap<>();
        for (Candidate candidate : candidates) {
            Group group = groupOf(state, candidate.instance());
            if (!group.health().equals(HealthCheck.CRITICAL)) {
                waiting.computeIfAbsent(group, _ -> new ArrayDeque<>()).add(candidate);
            }
        }
        // Every second member of a group makes room for one candidate, so a large service is rarely read to its end.
        Iterator<ServiceInstance> instances =
                CatalogReads.instances(state, service).iterator();
        while (!waiting.isEmpty() && instances.hasNext()) {
            Group group = groupOf(state, instances.next());
            Queue<Candidate> queue = waiting.get(group);
            if (queue != null && sizes.merge(group, 1, Integer::sum) % 2 == 0) {
                marks.addAll(queue.remove().marks());
                if (queue.isEmpty()) {
                    waiting.remove(group);
                }
            }
        }
    }

    private static Group groupOf(StateReader state, ServiceInstance instance) {
        return new Group(
                Set.copyOf(Lists.orEmpty(instance.service().tags())),
                CatalogReads.healthWithout(state, instance, check -> Suspicions.isUncertain(check.checkId())));
    }
}
