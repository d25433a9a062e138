package dev.praetor.state.history;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.state.command.Command;

/**
 * Recognizes the check results that agents write. Agents, including Consul's, send them as ordinary registrations, so
 * the cause is inferred: the check's own agent changed only its status. A caller could imitate that, so the author keeps
 * its token and address.
 */
final class CheckCauses {

    private static final String EXPIRY_OUTPUT = "TTL expired";

    private CheckCauses() {}

    static Author authorOf(HealthCheck before, HealthCheck after, Command command, Author author) {
        boolean fromOwnAgent = command.request() instanceof RegisterRequest request
                && request.skipNodeUpdate()
                && author.node().equalsIgnoreCase(after.node());
        if (!fromOwnAgent || !differOnlyInResult(before, after)) {
            return author;
        }
        return switch (after.type()) {
            case "", "maintenance" -> author;
            case "ttl" ->
                after.isCritical() && after.output().startsWith(EXPIRY_OUTPUT)
                        ? author.withCause(Author.CHECK_TTL.cause())
                        : author;
            case "script", "docker" -> author.withCause(Author.PROBE.cause());
            // These probes always have an output, so losing it means that the check was registered again.
            default ->
                after.output().isEmpty() && !before.output().isEmpty()
                        ? author
                        : author.withCause(Author.PROBE.cause());
        };
    }

    /** Returns the author of a suspicion's start or end. */
    static Author authorOfSuspicion(HealthCheck mark, Author author) {
        return author.node().equalsIgnoreCase(mark.node()) ? author.withCause(Author.PROBE.cause()) : author;
    }

    private static boolean differOnlyInResult(HealthCheck before, HealthCheck after) {
        HealthCheck updated =
                HealthCheckBuilder.from(before).status(after.status()).build();
        return HistoryObjects.content(updated).equals(HistoryObjects.content(after));
    }
}
