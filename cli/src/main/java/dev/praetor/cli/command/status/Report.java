package dev.praetor.cli.command.status;

import dev.praetor.cli.client.AclFiltering;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that {@code status} has read.
 *
 * @param service the selected service, or empty for the datacenter
 * @param coverage how many of the requests for the catalog succeeded
 * @param rejections the config reports of the instances that reject their stored configuration
 * @param warnings why parts are missing
 */
record Report(
        String service,
        Cluster cluster,
        Coverage coverage,
        AclFiltering filtering,
        CatalogHealth health,
        Map<Check, Explanation> explanations,
        List<Map<String, @Nullable Object>> rejections,
        Changes changes,
        List<String> warnings) {

    enum Coverage {
        ALL,
        SOME,
        NONE
    }

    /**
     * The state of the servers.
     *
     * @param leader its address; empty if there is none, and null if no server said
     * @param failureTolerance null if autopilot's state could not be read
     * @param findings the checks of {@code doctor} that fail
     */
    record Cluster(
            @Nullable String leader,
            @Nullable Integer failureTolerance,
            List<Server> servers,
            List<Map<String, @Nullable Object>> findings) {}

    /** Returns the selected service, or else all that are not passing. */
    List<ServiceHealth> services() {
        return health.services().stream()
                .filter(each -> !service.isEmpty() || each.state() != State.PASSING)
                .toList();
    }

    /** Returns the instances of the selected service that are not passing. */
    List<Failure> instances() {
        return service.isEmpty() || health.services().isEmpty()
                ? List.of()
                : health.services().getFirst().failures();
    }

    Explanation explanation(Failure failure) {
        return explanations.getOrDefault(failure.cause(), Explanation.NONE);
    }

    /** Says why an instance or node is not passing, with at most {@code maxOutput} characters of each check's output. */
    String reason(Failure failure, int maxOutput) {
        String author = explanation(failure).drainedBy();
        Check underlying = failure.underlying();
        return failure.cause().reason(maxOutput)
                + (author.isEmpty() ? "" : " (drained by " + author + ")")
                + (underlying == null ? "" : "; still failing: " + underlying.reason(maxOutput));
    }

    /** Ending maintenance mode is no fix while another check fails. */
    String fix(Failure failure) {
        Check check = Objects.requireNonNullElse(failure.underlying(), failure.cause());
        return explanations.getOrDefault(check, Explanation.NONE).fix();
    }
}
