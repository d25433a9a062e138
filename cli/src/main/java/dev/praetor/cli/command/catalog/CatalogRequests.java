package dev.praetor.cli.command.catalog;

import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Flags and request builders for the {@code catalog} commands, which take no positional arguments. Not thread-safe. */
final class CatalogRequests {

    private final ScopedRequests requests;

    /** Takes the same parameters as {@link ScopedRequests}. */
    CatalogRequests(FlagSet flags, int tenants) {
        this.requests = new ScopedRequests(flags, tenants);
    }

    /** Parses the command line and returns a client, or null after printing an error. */
    @Nullable
    ConsulClient prepare(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (!rest.isEmpty()) {
            terminal.error().println("Too many arguments (expected 0, got " + rest.size() + ")");
            return null;
        }
        return requests.connect(terminal);
    }

    Target target(String path, Terminal terminal) {
        return requests.target(path, terminal);
    }

    /** Adds the scope and the node metadata filter to a request. */
    Target withScopeAndMeta(Target request, Map<String, String> nodeMeta, Terminal terminal) {
        Target target = requests.applyScope(request, terminal);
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

    String help(String description) {
        return requests.help(description);
    }
}
