package dev.praetor.cli.command.status;

import dev.praetor.base.Lists;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.verdict.CatalogHealth;
import dev.praetor.model.verdict.Evidence;
import dev.praetor.model.verdict.Evidence.Coverage;
import dev.praetor.model.verdict.FailingCheck;
import dev.praetor.model.verdict.Failure;
import dev.praetor.model.verdict.HealthState;
import dev.praetor.model.verdict.ServiceHealth;
import dev.praetor.model.verdict.Verdict;
import java.util.ArrayList;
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
        Map<FailingCheck, Explanation> explanations,
        List<Map<String, @Nullable Object>> rejections,
        Changes changes,
        List<String> warnings) {

    /**
     * The state of the servers.
     *
     * @param leader its address; empty if there is none, and null if no server said
     * @param failureTolerance null if autopilot's state could not be read
     * @param findings the checks of {@code doctor} that found a fault
     * @param isComplete whether every request succeeded, or was denied or unsupported
     * @param isFiltered whether ACLs hid a server
     * @param isHealthHidden whether the token lacks {@code operator:read}
     */
    record Cluster(
            @Nullable String leader,
            @Nullable Integer failureTolerance,
            List<Server> servers,
            long failingPeerings,
            List<Finding> findings,
            boolean isComplete,
            boolean isFiltered,
            boolean isHealthHidden) {}

    Verdict verdict() {
        Evidence evidence = new Evidence(
                cluster.leader(),
                coverage == Coverage.ALL && !cluster.isComplete() ? Coverage.SOME : coverage,
                filtering != AclFiltering.NONE || cluster.isFiltered(),
                cluster.isHealthHidden(),
                health.counts(),
                cluster.servers().stream().filter(Server::isUnhealthy).count(),
                cluster.servers().stream().filter(Server::isMissing).count(),
                cluster.failingPeerings(),
                rejections.stream()
                        .map(each -> Fields.text(each, "ServiceName"))
                        .distinct()
                        .count(),
                cluster.findings());
        return service.isEmpty() ? Verdict.ofDatacenter(evidence) : Verdict.ofService(service, health, evidence);
    }

    /** Returns the selected service, or else all that are not passing. */
    List<ServiceHealth> services() {
        return health.services().stream()
                .filter(each -> !service.isEmpty() || each.state() != HealthState.PASSING)
                .toList();
    }

    /** One reason that a service's instances fail, and the first such instance. */
    record Cause(ServiceHealth service, Failure failure) {}

    List<Cause> causes() {
        return causesOf(services());
    }

    /** Returns every service's worst cause first, so that a limit never hides a service behind another's causes. */
    static List<Cause> causesOf(List<ServiceHealth> services) {
        List<Cause> worst = new ArrayList<>();
        List<Cause> further = new ArrayList<>();
        for (ServiceHealth each : services) {
            List<Failure> failures = each.causes();
            for (int index = 0; index < failures.size(); index++) {
                (index == 0 ? worst : further).add(new Cause(each, failures.get(index)));
            }
        }
        return Lists.concat(worst, further);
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
        FailingCheck underlying = failure.underlying();
        return Causes.of(failure.cause(), maxOutput)
                + (author.isEmpty() ? "" : " (drained by " + author + ")")
                + (underlying == null ? "" : "; still failing: " + Causes.of(underlying, maxOutput));
    }

    /** Ending maintenance mode is no fix while another check fails. */
    String fix(Failure failure) {
        FailingCheck check = Objects.requireNonNullElse(failure.underlying(), failure.cause());
        return explanations.getOrDefault(check, Explanation.NONE).fix();
    }
}
