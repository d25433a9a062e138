package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.format.Table;
import dev.praetor.model.report.InstanceReport;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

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
                    report.health(),
                    report.prefix().isEmpty() ? "/" : report.prefix(),
                    Long.toUnsignedString(report.index()),
                    report.pending() ? "pending" : report.status(),
                    report.pending() ? lastOutcome(report, reasons.apply(report)) : reasons.apply(report));
        }
        return table.withCells(ReportText::printable)
                .toString()
                .lines()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
    }

    private static String lastOutcome(InstanceReport report, String reason) {
        return "earlier version: " + report.status() + (reason.isEmpty() ? "" : ": " + reason);
    }

    private static String printable(String text) {
        StringBuilder line = new StringBuilder();
        text.codePoints().forEach(character -> line.appendCodePoint(GoQuote.isPrintable(character) ? character : '?'));
        return line.toString();
    }
}
