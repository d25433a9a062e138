package dev.praetor.cli.command.status;

import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.verdict.CatalogHealth;
import dev.praetor.model.verdict.Evidence.Coverage;
import dev.praetor.model.verdict.FailingCheck;
import dev.praetor.model.verdict.Failure;
import dev.praetor.model.verdict.HealthState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a {@link Report}: first the current state, then when the worst failures began, then the changes before. */
record ReportReader(Reads reads, String service, ClusterReader servers) {

    /** The default time limit for each request. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    static final String DOCTOR = "/v1/praetor/doctor";

    /** The number of rows per list that get a request for their time and fix. */
    static final int EXPLAINED = 10;

    private static final String REJECTIONS = "rejected configuration";

    /** @param service empty for the datacenter */
    static ReportReader of(Reads reads, String service) {
        ClusterReader servers =
                service.isEmpty() ? ClusterReader.ofDatacenter(reads) : ClusterReader.ofService(reads, service);
        return new ReportReader(reads, service, servers);
    }

    /** Throws if the token is rejected or the agent says nothing at all. */
    Report read() throws ClientException {
        boolean isOverview = service.isEmpty();
        Reads.Pending services = reads.start(
                isOverview
                        ? new Target("/v1/internal/ui/services").with("instances", "")
                        : new Target("/v1/health/service/", service));
        Reads.Pending details = reads.start(
                isOverview
                        ? new Target("/v1/health/state/any").with("filter", "Status != \"passing\"")
                        : new Target("/v1/health/connect/", service));
        Reads.Pending reports = reads.start(new Target("/v1/praetor/config-reports").with("rejected", ""));

        List<Map<String, @Nullable Object>> found;
        AclFiltering filtering;
        try {
            found = services.get().objects();
            filtering = reads.filtering(services.get());
        } catch (ClientException e) {
            return withoutCatalog(e);
        }
        CatalogHealth health = CatalogHealth.EMPTY;
        Coverage coverage = Coverage.ALL;
        List<Map<String, @Nullable Object>> more = List.of();
        // If ACLs hide a service, the request for its proxies is denied.
        if (isOverview || !found.isEmpty()) {
            try {
                AgentResponse response = details.get();
                more = response.objects();
                filtering = response.isFilteredByAcls() ? AclFiltering.CERTAIN : filtering;
            } catch (ClientException e) {
                reads.miss(isOverview ? "checks" : "sidecars", e);
                coverage = Coverage.SOME;
            }
            health = isOverview ? CatalogJson.ofDatacenter(found, more) : CatalogJson.ofService(service, found, more);
        }
        List<Failure> failures = worstFailures(health);
        Map<FailingCheck, Explanation> explanations = Explanation.read(
                reads, failures.stream().flatMap(Failure::checks).toList());
        Changes changes = changesAround(
                isOverview ? null : ServiceScope.read(reads, service, found, more), failures, explanations);
        List<Map<String, @Nullable Object>> rejections = rejections(reports);
        Report.Cluster cluster = servers.finish();
        return new Report(
                service, cluster, coverage, filtering, health, explanations, rejections, changes, reads.warnings());
    }

    private Report withoutCatalog(ClientException failure) throws ClientException {
        if (!service.isEmpty() || failure.status() == 403) {
            throw failure;
        }
        reads.miss("services", failure);
        Report.Cluster cluster = servers.finish();
        if (cluster.servers().isEmpty() && cluster.findings().isEmpty()) {
            throw failure;
        }
        return new Report(
                service,
                cluster,
                Coverage.NONE,
                AclFiltering.NONE,
                CatalogHealth.EMPTY,
                Map.of(),
                List.of(),
                Changes.NONE,
                reads.warnings());
    }

    private List<Failure> worstFailures(CatalogHealth health) {
        Stream<Failure> instances = service.isEmpty()
                ? Report.causesOf(health.services()).stream().map(Report.Cause::failure)
                : health.services().stream().flatMap(each -> each.failures().stream());
        return Stream.concat(instances.limit(EXPLAINED), health.nodes().stream().limit(EXPLAINED))
                .toList();
    }

    /**
     * Reads the changes around one of the worst failures. In the overview, that is the newest, because an old one is
     * rarely the incident. Among one service's instances, it is the first.
     */
    private Changes changesAround(
            @Nullable ServiceScope scope, List<Failure> failures, Map<FailingCheck, Explanation> explanations) {
        Function<Failure, String> time = failure ->
                explanations.getOrDefault(failure.cause(), Explanation.NONE).firstSeen();
        Comparator<Failure> oldestFirst = Comparator.comparing(time);
        return failures.stream()
                .filter(failure -> failure.state() != HealthState.MAINTENANCE
                        && !time.apply(failure).isEmpty())
                .min(Comparator.comparing(Failure::state)
                        .thenComparing(service.isEmpty() ? oldestFirst.reversed() : oldestFirst))
                .map(failure -> Changes.read(reads, scope, failure.cause().subject(), time.apply(failure)))
                .orElseGet(() -> Changes.read(reads, scope, "", ""));
    }

    private List<Map<String, @Nullable Object>> rejections(Reads.Pending request) {
        try {
            if (request.get().isFilteredByAcls()) {
                reads.miss("all " + REJECTIONS, Reads.HIDDEN);
            }
            return request.get().objects().stream()
                    .filter(report ->
                            Fields.text(report, "Status").equals("rejected") && !Fields.flag(report, "Pending"))
                    .filter(report -> service.isEmpty()
                            || Fields.text(report, "ServiceName").equalsIgnoreCase(service))
                    .toList();
        } catch (ClientException e) {
            reads.miss(REJECTIONS, e);
            return List.of();
        }
    }
}
