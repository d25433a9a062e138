package dev.praetor.cli.command.intention;

import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/**
 * Identifies the intention that a command operates on.
 *
 * @param names either its ID, or its source and destination
 */
record IntentionSelector(List<String> names) {

    /** The base path of the intention endpoints. */
    static final String BASE_PATH = "/v1/connect/intentions";

    /** Parses a command's arguments. Aborts the command if they are invalid. */
    static IntentionSelector read(ScopedRequests requests, List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.isEmpty() || rest.size() > 2) {
            throw CommandSetup.abort(terminal, "command requires exactly 1 or 2 arguments");
        }
        return new IntentionSelector(rest);
    }

    /** Builds the request target for reading, writing or deleting this intention. */
    Target target(ScopedRequests requests, Terminal terminal) {
        return names.size() == 1
                ? requests.applyScope(new Target(BASE_PATH + "/", names.getFirst()), terminal)
                : requests.target(BASE_PATH + "/exact", terminal)
                        .with("source", names.getFirst())
                        .with("destination", names.getLast());
    }

    /** Describes the intention for messages: {@code ID "…"}, or {@code source "web" and destination "db"}. */
    @Override
    public String toString() {
        return names.size() == 1
                ? "ID \"" + names.getFirst() + "\""
                : "source \"" + names.getFirst() + "\" and destination \"" + names.getLast() + "\"";
    }
}
