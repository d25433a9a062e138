package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.format.Table;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats config reports. Names and reasons are user text, so each stays on one printable line. */
final class ReportText {

    private ReportText() {}

    /** Returns a line such as {@code shop-1 on app-01  rejected  pool size must be at least 1}. */
    static String line(String node, String serviceId, String status, String reason) {
        String instance = serviceId.isEmpty() ? "(instances that ACLs hide)" : serviceId + " on " + node;
        return printable(instance + "  " + status + "  " + reason).stripTrailing();
    }

    static String table(List<InstanceReport> reports, Function<InstanceReport, String> reasons) {
        Table table = new Table().row("Service", "Instance", "Node", "Health", "Prefix", "Index", "Status", "Reason");
        for (InstanceReport report : reports) {
            table.row(
                    report.serviceName(),
                    report.serviceId(),
                    report.node(),
                    report.drain() == null ? report.health() : HealthCheck.MAINTENANCE,
                    report.prefix().isEmpty() ? "/" : report.prefix(),
                    Long.toUnsignedString(report.index()),
                    report.pending() ? "pending" : status(report),
                    report.pending() ? lastOutcome(report, reasons.apply(report)) : reasons.apply(report));
        }
        return table.withCells(ReportText::printable)
                .toString()
                .lines()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
    }

    private static String lastOutcome(InstanceReport report, String reason) {
        return "earlier version: " + status(report) + (reason.isEmpty() ? "" : ": " + reason);
    }

    private static String status(InstanceReport report) {
        return report.status() + (report.isOnCandidate() ? " (candidate)" : "");
    }

    /**
     * Returns the warnings for the reports that name unread keys.
     *
     * @param format takes the service and the keys
     */
    static List<String> unread(
            Stream<InstanceReport> reports, String format, Function<InstanceReport, String> reasons) {
        return reports.filter(InstanceReport::namesUnreadKeys)
                .map(report -> format.formatted(
                        GoQuote.quote(report.serviceName()),
                        printable(reasons.apply(report).substring(ConfigReport.NOT_READ.length()))))
                .distinct()
                .toList();
    }

    /** Returns a warning for each selected service that has instances without a report. */
    static List<String> unreported(List<InstanceReport> rows, Predicate<InstanceReport> selected) {
        Predicate<InstanceReport> isMissing = row -> row.status().equals(InstanceReport.UNREPORTED);
        Map<String, List<String>> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        rows.stream()
                .filter(isMissing.negate().and(selected))
                .forEach(row -> names.put(row.serviceName(), new ArrayList<>()));
        for (InstanceReport row : rows.stream().filter(isMissing).toList()) {
            names.getOrDefault(row.serviceName(), new ArrayList<>())
                    .add(printable(row.serviceId() + " on " + row.node()));
        }
        return names.entrySet().stream()
                .filter(service -> !service.getValue().isEmpty())
                .map(service -> "these instances of service " + GoQuote.quote(service.getKey())
                        + " do not report, so nothing shows that they have the change: "
                        + FileWarnings.some(service.getValue()))
                .toList();
    }

    static String name(Candidate candidate) {
        return candidate.id() + " on " + GoQuote.quote(candidate.prefix().utf8()) + " since index "
                + candidate.createIndex()
                + (candidate.message().isEmpty() ? "" : ", message " + GoQuote.quote(candidate.message()));
    }

    static String describe(Candidate candidate) {
        StringBuilder text = new StringBuilder("Candidate " + name(candidate));
        candidate.keys().forEach(key -> text.append("\n  Key:    ").append(printable(key.utf8())));
        candidate
                .canaries()
                .forEach(canary ->
                        text.append("\n  Canary: ").append(printable(canary.serviceId() + " on " + canary.node())));
        return text.toString();
    }

    static String printable(String text) {
        StringBuilder line = new StringBuilder();
        text.codePoints().forEach(character -> line.appendCodePoint(GoQuote.isPrintable(character) ? character : '?'));
        return line.toString();
    }
}
