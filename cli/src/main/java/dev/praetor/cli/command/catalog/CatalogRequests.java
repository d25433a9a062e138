package dev.praetor.cli.command.catalog;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.terminal.Terminal;
import java.util.Map;

/** The parts that {@code catalog nodes} and {@code catalog services} share. */
final class CatalogRequests {

    private CatalogRequests() {}

    /** Adds the node metadata filter to a request. */
    static Target withMeta(Target target, Map<String, String> nodeMeta) {
        nodeMeta.forEach((key, value) -> target.add("node-meta", key + ":" + value));
        return target;
    }

    /** Reports an empty list of nodes or services, and the permissions that it needs if ACLs may be the cause. */
    static void reportEmpty(String kind, String permissions, boolean mayBeFiltered, Terminal terminal) {
        terminal.error().println("No " + kind + " match the given query - try expanding your search.");
        if (mayBeFiltered) {
            terminal.error()
                    .println("Listing them requires an ACL token with " + permissions
                            + ". Pass one with -token or CONSUL_HTTP_TOKEN.");
        }
    }
}
