package dev.praetor.cli.command.troubleshoot;

import dev.praetor.cli.format.Fields;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks the state that Envoy reports. Pure. The messages match Consul's. */
final class ProxyChecks {

    private static final String CHECK_XDS =
            "Run `praetor connect proxies` to see whether this proxy has its configuration";
    private static final String CHECK_HEALTH =
            "Check that the upstream service and its sidecar are registered and pass their health checks";
    private static final Set<String> USABLE = Set.of("", "UNKNOWN", "HEALTHY");

    private ProxyChecks() {}

    static List<Finding> certificates(List<Node> certificates, Instant now) {
        if (certificates.isEmpty()) {
            return List.of(new Finding("No certificates found", CHECK_XDS));
        }
        List<Finding> findings = new ArrayList<>();
        if (hasExpired(certificates, "ca_cert", now)) {
            findings.add(new Finding("CA certificate is expired", CHECK_XDS));
        }
        if (hasExpired(certificates, "cert_chain", now)) {
            findings.add(new Finding("Certificate chain is expired", CHECK_XDS));
        }
        return findings.isEmpty() ? List.of(Finding.passed("Certificates are valid")) : findings;
    }

    private static boolean hasExpired(List<Node> certificates, String field, Instant now) {
        return certificates.stream()
                .flatMap(each -> each.children(field).stream())
                .anyMatch(certificate -> {
                    try {
                        return Instant.parse(certificate.text("expiration_time"))
                                .isBefore(now);
                    } catch (DateTimeParseException _) {
                        // A certificate without a readable expiration time cannot be reported as valid.
                        return true;
                    }
                });
    }

    static List<Finding> counters(long rejections, long connectionFailures) {
        return List.of(
                new Finding(
                        "Envoy has " + rejections + " rejected configurations",
                        rejections == 0 ? "" : "Run `praetor connect proxies` or read Envoy's log to see the reason"),
                Finding.passed("Envoy has detected " + connectionFailures + " connection failure(s)"));
    }

    /** Follows an upstream from its filter chains through its routes and clusters to its endpoints. */
    static List<Finding> upstream(String upstream, List<Node> chains, ConfigDump config, List<Node> statuses) {
        String subject = " for upstream \"" + upstream + "\"";
        if (chains.isEmpty()) {
            return List.of(new Finding(
                    "No listener" + subject,
                    "Run `praetor troubleshoot upstreams` to list the upstreams. A transparent proxy has only those"
                            + " that intentions allow"));
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(Finding.passed("Listener" + subject + " found"));
        chains.stream()
                .flatMap(chain -> ConfigDump.routeNames(chain).stream())
                .distinct()
                .forEach(name -> findings.add(
                        config.route(name).isPresent()
                                ? Finding.passed("Route" + subject + " found")
                                : new Finding("No route" + subject, CHECK_XDS)));
        List<String> clusters = chains.stream()
                .flatMap(chain -> config.clusterNames(chain).stream())
                .distinct()
                .toList();
        if (clusters.isEmpty()) {
            findings.add(new Finding("No clusters found on route or listener", CHECK_XDS));
        }
        for (String name : clusters) {
            String cluster = "\"" + name + "\"" + subject;
            config.cluster(name)
                    .ifPresentOrElse(
                            found -> {
                                findings.add(Finding.passed("Cluster " + cluster + " found"));
                                findings.add(endpoints(found, cluster, statuses));
                            },
                            () -> findings.add(new Finding("No cluster " + cluster, CHECK_XDS)));
        }
        if (findings.stream().allMatch(Finding::isPassed)) {
            findings.add(Finding.passed("Upstream resources are valid"));
        }
        return List.copyOf(findings);
    }

    private static Finding endpoints(Node cluster, String description, List<Node> statuses) {
        String name = cluster.text("name");
        if (cluster.text("type").equals("ORIGINAL_DST")) {
            return Finding.passed(
                    "Cluster \"" + name + "\" is a passthrough cluster, skipping endpoint healthiness check");
        }
        List<String> members = Fields.strings(
                cluster.child("cluster_type").child("typed_config").fields(), "clusters");
        List<String> names = members.isEmpty() ? List.of(name) : members;
        boolean isHealthy = statuses.stream()
                .filter(status -> names.contains(status.text("name")))
                .flatMap(status -> status.children("host_statuses").stream())
                .map(host -> host.child("health_status"))
                .anyMatch(health -> USABLE.contains(health.text("eds_health_status"))
                        && !health.isTrue("failed_outlier_check")
                        && !health.isTrue("failed_active_health_check"));
        String subject = " endpoints for " + (members.isEmpty() ? "" : "aggregate ") + "cluster " + description;
        return isHealthy
                ? Finding.passed("Healthy" + subject + " found")
                : new Finding("No healthy" + subject, CHECK_HEALTH);
    }
}
