package dev.praetor.state.report;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceChecks;
import dev.praetor.model.report.InstanceDrain;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.ReportHistory;
import dev.praetor.model.report.StoredReport;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists reports by service, node, service ID and prefix. The fields are those of {@link
 * dev.praetor.model.report.ReportListRequest}.
 */
public record ListReports(
        String prefix, boolean isKey, String node, String serviceId, boolean onlyRejected, boolean unreported)
        implements Query<List<InstanceReport>> {

    private static final Comparator<InstanceReport> ORDER = Comparator.comparing(InstanceReport::serviceName)
            .thenComparing(InstanceReport::node)
            .thenComparing(InstanceReport::serviceId)
            .thenComparing(InstanceReport::prefix);

    public ListReports(String prefix, boolean isKey, String node, String serviceId) {
        this(prefix, isKey, node, serviceId, false);
    }

    public ListReports(String prefix, boolean isKey, String node, String serviceId, boolean onlyRejected) {
        this(prefix, isKey, node, serviceId, onlyRejected, false);
    }

    @Override
    public Indexed<List<InstanceReport>> run(StateSnapshot snapshot) {
        List<InstanceReport> reports = new ArrayList<>();
        for (StoredReport row : candidates(snapshot)) {
            if (matches(row.report())) {
                reports.add(describe(snapshot, row));
            }
        }
        if (unreported) {
            reports.addAll(withoutReport(snapshot, reports));
        }
        reports.sort(ORDER);
        // A row leaves the result only when the table changes, so the index never falls.
        @Unsigned long index = snapshot.table(ReportStateModule.REPORTS).lastChange();
        // A candidate's start and end change which reports are pending. The floor covers the reaped ones.
        if (!reports.isEmpty()) {
            index = Math.max(index, snapshot.table(Candidates.TABLE).rows().mark(new byte[0]));
        }
        for (String service : services(reports)) {
            index = Math.max(index, Marks.index(snapshot, Scope.LOCAL, MarkKind.HEALTH, service));
        }
        for (Bytes followed : prefixes(reports)) {
            index = Math.max(index, KeyReads.lastChange(snapshot, followed));
        }
        return snapshot.indexed(index, List.copyOf(reports));
    }

    private List<InstanceReport> withoutReport(StateSnapshot snapshot, List<InstanceReport> reports) {
        Set<List<String>> reporting = reports.stream()
                .map(report -> List.of(report.node(), report.serviceId()))
                .collect(Collectors.toSet());
        return services(reports).stream()
                .flatMap(service -> CatalogReads.instances(snapshot, service).stream())
                .filter(instance -> !reporting.contains(
                        List.of(instance.node(), instance.service().id())))
                .map(instance -> new InstanceReport(
                        instance.node(),
                        instance.service().id(),
                        instance.service().service(),
                        prefix,
                        0,
                        InstanceReport.UNREPORTED,
                        "",
                        CatalogReads.health(snapshot, instance),
                        false,
                        0))
                .toList();
    }

    private List<StoredReport> candidates(StateSnapshot snapshot) {
        if (!node.isEmpty()) {
            return serviceId.isEmpty()
                    ? snapshot.table(ReportStateModule.REPORTS)
                            .rows()
                            .prefix(CatalogTables.nodeKey(node))
                            .toList()
                    : ReportStateModule.ofInstance(snapshot, node, serviceId);
        }
        if (onlyRejected) {
            return snapshot.table(ReportStateModule.REPORTS)
                    .rows(ReportStateModule.REJECTIONS)
                    .prefix(new byte[0])
                    .toList();
        }
        OrderedTree<StoredReport> byPrefix =
                snapshot.table(ReportStateModule.REPORTS).rows(ReportStateModule.BY_PREFIX);
        List<StoredReport> rows = new ArrayList<>();
        int longest = Math.min(prefix.length() - 1, ConfigReport.MAX_PREFIX_BYTES);
        for (int end = 0; end <= longest; end = prefix.offsetByCodePoints(end, 1)) {
            rows.addAll(byPrefix.prefix(
                            new KeyBuilder().text(prefix.substring(0, end)).build())
                    .toList());
        }
        byte[] exact = new KeyBuilder().text(prefix).build();
        // Without its terminator, the key also matches longer prefixes.
        rows.addAll(byPrefix.prefix(isKey ? exact : Arrays.copyOf(exact, exact.length - 1))
                .toList());
        return rows;
    }

    private boolean matches(ConfigReport report) {
        return (prefix.startsWith(report.prefix()) || (!isKey && report.prefix().startsWith(prefix)))
                && (!onlyRejected || report.rejectsStoredVersion())
                && (serviceId.isEmpty() || Names.same(serviceId, report.serviceId()));
    }

    private static InstanceReport describe(StateSnapshot snapshot, StoredReport row) {
        ConfigReport report = row.report();
        ServiceInstance instance =
                Objects.requireNonNull(CatalogReads.service(snapshot, report.node(), report.serviceId()));
        ReportHistory history =
                report.rejectsStoredVersion() && row.history() != null ? row.history() : ReportHistory.NONE;
        List<HealthCheck> own = CatalogReads.checks(snapshot, report.node(), report.serviceId());
        return new InstanceReport(
                instance.node(),
                instance.service().id(),
                instance.service().service(),
                report.prefix(),
                report.index(),
                report.status(),
                report.reason(),
                CatalogReads.health(snapshot, instance),
                isPending(snapshot, report),
                row.modifyIndex(),
                report.candidate(),
                history.rejectedSince(),
                history.acceptedIndex(),
                criticalCheck(own),
                InstanceChecks.of(own, report.checkDelay()),
                InstanceDrain.of(own, CatalogReads.checks(snapshot, report.node(), "")),
                instance.service().raftIndex().createIndex());
    }

    /** Prefers a real failure, which neither maintenance mode nor a suspicion must hide. */
    private static String criticalCheck(List<HealthCheck> own) {
        return own.stream()
                .filter(HealthCheck::isCritical)
                .min(Comparator.comparing((HealthCheck check) -> check.isMaintenance())
                        .thenComparing(HealthCheck::isSuspicion))
                .map(HealthCheck::checkId)
                .orElse("");
    }

    private static boolean isPending(StateSnapshot snapshot, ConfigReport report) {
        Bytes followed = Bytes.of(report.prefix());
        StoredCandidate offered =
                Candidates.offeredTo(snapshot, new Canary(report.node(), report.serviceId()), followed);
        boolean onOtherCandidate = offered == null
                ? report.isOnCandidate()
                : !offered.candidate().id().equals(report.candidate());
        return onOtherCandidate || KeyReads.isKnownToDiffer(snapshot, followed, report.index());
    }

    @Override
    public Interest interest() {
        return ReportStateModule.REPORTS.interest(Scope.LOCAL);
    }

    @Override
    public Interest interestOf(List<InstanceReport> reports) {
        List<Interest> parts = new ArrayList<>(List.of(interest(), Candidates.TABLE.interest(Scope.LOCAL)));
        services(reports).forEach(service -> parts.add(new Interest.Service(Scope.LOCAL, service)));
        prefixes(reports).forEach(followed -> parts.add(new Interest.Prefix(Scope.LOCAL, followed)));
        return new Interest.AnyOf(parts);
    }

    private static List<String> services(List<InstanceReport> reports) {
        return reports.stream()
                .map(InstanceReport::serviceName)
                .map(Names::lower)
                .distinct()
                .toList();
    }

    private static List<Bytes> prefixes(List<InstanceReport> reports) {
        return reports.stream()
                .map(InstanceReport::prefix)
                .distinct()
                .map(Bytes::of)
                .toList();
    }
}
