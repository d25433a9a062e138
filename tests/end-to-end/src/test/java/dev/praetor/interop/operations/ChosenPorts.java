package dev.praetor.interop.operations;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The ports that agents have chosen for sidecars and exposed checks. An agent may choose any free port of the range, and
 * must then keep it for as long as the model needs one. Owned by the test thread.
 */
final class ChosenPorts {

    private static final List<Integer> SIDECAR_PORTS =
            IntStream.rangeClosed(21_000, 21_255).boxed().toList();

    private final List<Integer> exposedPorts;
    private final Map<String, String> chosen = new HashMap<>();

    ChosenPorts(List<Integer> exposedPorts) {
        this.exposedPorts = exposedPorts;
    }

    /** Forgets the ports that the model no longer needs. */
    void release(Model model) {
        chosen.keySet().retainAll(ranges(model).keySet());
    }

    /** Accepts the agents' choices for the ports that are new. */
    void learn(Model model, Facts agents) {
        ranges(model).forEach((key, range) -> {
            String port = agents.get(key);
            boolean taken = chosen.entrySet().stream()
                    .anyMatch(other -> Facts.nodeOf(other.getKey()).equals(Facts.nodeOf(key))
                            && other.getValue().equals(port));
            if (!taken && range.stream().map(String::valueOf).anyMatch(port::equals)) {
                chosen.putIfAbsent(key, port);
            }
        });
    }

    String ofSidecar(String node, Service service) {
        return chosen.getOrDefault(key(node, service), "a free port");
    }

    String ofCheck(String node, Service service, Check check) {
        return isExposed(service, check) ? chosen.getOrDefault(key(node, check), "a free port") : "0";
    }

    private Map<String, List<Integer>> ranges(Model model) {
        Map<String, List<Integer>> ranges = new TreeMap<>();
        for (String node : Model.NODES) {
            for (Service service : model.node(node).services.values()) {
                if (service.hasSidecar()) {
                    ranges.put(key(node, service), SIDECAR_PORTS);
                }
                model.node(node).checks.values().stream()
                        .filter(check -> isExposed(service, check))
                        .forEach(check -> ranges.put(key(node, check), exposedPorts));
            }
        }
        return ranges;
    }

    private static boolean isExposed(Service service, Check check) {
        return service.sidecar().equals("exposing") && check.service().equals(service.id()) && check.isProbe();
    }

    private static String key(String node, Service service) {
        return node + " service " + service.id() + Service.SIDECAR + " port";
    }

    private static String key(String node, Check check) {
        return node + " check " + check.id() + " port";
    }
}
