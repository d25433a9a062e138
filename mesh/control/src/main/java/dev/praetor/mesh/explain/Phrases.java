package dev.praetor.mesh.explain;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.connect.ConnectionStep;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats the parts of an explanation. */
final class Phrases {

    private static final int MAX_LISTED = 5;
    private static final Pattern SHELL_WORD = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.:/@-]*");

    private Phrases() {}

    /** Joins the first few items and counts the rest. */
    static String list(List<String> items) {
        String listed = items.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
        return items.size() > MAX_LISTED ? listed + " and " + (items.size() - MAX_LISTED) + " more" : listed;
    }

    /** Quotes a name for a command that the user may paste into a shell. */
    static String shell(String name) {
        return SHELL_WORD.matcher(name).matches() ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    static String target(DiscoveryTarget target, String localDatacenter) {
        String name = target.service() + (target.serviceSubset().isEmpty() ? "" : " (" + target.serviceSubset() + ")");
        if (!target.peer().isEmpty()) {
            return name + " in peer " + target.peer();
        }
        return target.datacenter().equals(localDatacenter) ? name : name + " in " + target.datacenter();
    }

    static String instance(CheckServiceNode instance) {
        return (instance.service() == null ? "" : instance.service().id()) + " on "
                + (instance.node() == null ? "" : instance.node().node());
    }

    /** Returns the broken step for a service without any instance. */
    static ConnectionStep unregistered(String step, String service) {
        return new ConnectionStep(
                step,
                ConnectionStep.BROKEN,
                "The service " + service + " does not exist: no instance is registered.",
                "Check the name with praetor catalog services, or register the service with a sidecar.");
    }

    static String registerSidecar(String service) {
        return "Add connect { sidecar_service {} } to the registration of " + service + ".";
    }
}
