package dev.praetor.interop.operations;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Derives the expected results of queries from the model. */
record Expectations(Model model, ChosenPorts ports) {

    Facts agents() {
        Facts facts = new Facts();
        for (String node : Model.NODES) {
            addNodeChecks(facts, node);
            for (Service service : model.node(node).services.values()) {
                addInstance(facts, node, service);
                if (service.hasSidecar()) {
                    addSidecar(facts, node, service);
                }
            }
        }
        return facts;
    }

    Facts catalog() {
        Facts facts = agents();
        Model.NODES.forEach(node -> addSerfHealth(facts, node));
        return facts;
    }

    /** Returns the result of {@code health/service}, or of {@code health/connect} for the sidecars. */
    Facts health(String name, boolean sidecars) {
        Facts facts = new Facts();
        for (String node : Model.NODES) {
            for (Service service : instances(node, name, sidecars)) {
                addSerfHealth(facts, node);
                addNodeChecks(facts, node);
                if (sidecars) {
                    addSidecar(facts, node, service);
                } else {
                    addInstance(facts, node, service);
                }
            }
        }
        return facts;
    }

    /** Returns the SRV records of the instances with a tag, or of all if it is empty. */
    String dns(String name, String tag, boolean sidecars) {
        Set<String> records = new TreeSet<>();
        for (String node : Model.NODES) {
            for (Service service : instances(node, name, sidecars)) {
                if (!model.node(node).health(service).equals(Check.CRITICAL)
                        && (tag.isEmpty() || service.tags().contains(tag))) {
                    records.add(
                            node + ".node.dc1.consul.:" + (sidecars ? ports.ofSidecar(node, service) : service.port()));
                }
            }
        }
        return records.isEmpty() ? "NXDOMAIN" : String.join(" ", records);
    }

    private List<Service> instances(String node, String name, boolean sidecars) {
        return model.node(node).services.values().stream()
                .filter(service -> service.name().equals(name) && (!sidecars || service.hasSidecar()))
                .toList();
    }

    private void addInstance(Facts facts, String node, Service service) {
        facts.addService(node, service.id(), service.name(), service.tags(), String.valueOf(service.port()), "");
        for (Check check : model.node(node).checks.values()) {
            if (check.service().equals(service.id())) {
                facts.addCheck(
                        node,
                        check.id(),
                        model.node(node).status(check),
                        service.name(),
                        service.tags(),
                        ports.ofCheck(node, service, check));
            }
        }
    }

    private void addSidecar(Facts facts, String node, Service service) {
        String id = service.id() + Service.SIDECAR;
        String name = service.name() + Service.SIDECAR;
        facts.addService(
                node, id, name, service.tags(), ports.ofSidecar(node, service), service.name() + ":" + service.port());
        facts.addCheck(node, "service:" + id, model.node(node).health(service), name, service.tags(), "0");
    }

    private void addNodeChecks(Facts facts, String node) {
        for (Check check : model.node(node).checks.values()) {
            if (check.service().isEmpty()) {
                facts.addCheck(node, check.id(), model.node(node).status(check), "", List.of(), "0");
            }
        }
    }

    private static void addSerfHealth(Facts facts, String node) {
        facts.addCheck(node, Model.SERF_HEALTH, Check.PASSING, "", List.of(), "0");
    }
}
