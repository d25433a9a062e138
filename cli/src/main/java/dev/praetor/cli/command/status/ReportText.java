package dev.praetor.cli.command.status;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.Table;
import dev.praetor.cli.terminal.EscapingStream;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.verdict.Failure;
import dev.praetor.model.verdict.ServiceHealth;
import dev.praetor.model.verdict.Verdict;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Prints a report for people. Names and check output come from other users, so each is cut to one line, and is escaped
 * even in a pipe, which often ends in a terminal.
 *
 * @param limit the maximum number of rows per list
 */
record ReportText(Report report, long limit, PrintStream out) {

    private static final int SHORT_OUTPUT = 200;
    private static final int LONG_OUTPUT = 1_000;
    private static final int MAX_LINE = 2_500;

    void print(Verdict verdict) {
        out.println(line(verdict.summary()));
        if (!report.cluster().findings().isEmpty()) {
            out.println();
            for (Finding finding : report.cluster().findings()) {
                out.println(line(finding.id() + ": " + finding.message()));
                printFix(finding.fix());
            }
        }
        if (report.service().isEmpty()) {
            printTable(
                    report.causes(),
                    limit,
                    each -> serviceRow(each.service(), each.failure()),
                    "Service",
                    "State",
                    "Passing",
                    "Since",
                    "Node",
                    "Cause");
        }
        printTable(
                report.instances(),
                limit,
                each -> List.of(
                        each.id(), each.node(), each.state().text(), since(each), report.reason(each, LONG_OUTPUT)),
                "Instance",
                "Node",
                "State",
                "Since",
                "Cause");
        report.instances().stream().findFirst().ifPresent(worst -> printFix(report.fix(worst)));
        printTable(
                report.health().nodes(),
                limit,
                each -> List.of(each.node(), each.state().text(), since(each), report.reason(each, SHORT_OUTPUT)),
                "Node",
                "State",
                "Since",
                "Cause");
        printTable(
                report.rejections(),
                limit,
                each -> Stream.of("Prefix", "ServiceID", "Node", "Reason")
                        .map(name -> Fields.text(each, name))
                        .toList(),
                "Rejected prefix",
                "Instance",
                "Node",
                "Reason");
        printTable(
                report.cluster().servers(),
                Long.MAX_VALUE,
                each -> List.of(each.name(), each.address(), each.role(), each.health(), each.since()),
                "Server",
                "Address",
                "Role",
                "Health",
                "Since");
        if (report.cluster().failureTolerance() != null) {
            out.println("Failure tolerance: " + report.cluster().failureTolerance());
        }
        Changes changes = report.changes();
        printChanges(
                "Changes before the failure of " + changes.subject() + " was seen at " + changes.failedAt(),
                changes.before());
        printChanges("Latest changes", changes.latest());
    }

    private List<String> serviceRow(ServiceHealth service, Failure worst) {
        return List.of(
                service.name() + (service.peer().isEmpty() ? "" : " (peer " + service.peer() + ")"),
                service.state().text(),
                service.passing() + " of " + service.instances(),
                since(worst),
                worst.node(),
                service.peer().isEmpty() ? report.reason(worst, SHORT_OUTPUT) : "Reported by the peer");
    }

    private String since(Failure failure) {
        Explanation explanation = report.explanation(failure);
        return explanation.before().isEmpty() ? explanation.since() : "before " + explanation.before();
    }

    private void printFix(String fix) {
        if (!fix.isEmpty()) {
            out.println(line("Fix: " + fix));
        }
    }

    private <T> void printTable(List<T> items, long maxRows, Function<T, List<String>> row, String... header) {
        if (items.isEmpty()) {
            return;
        }
        Table table = new Table().row(header);
        items.stream().limit(maxRows).forEach(item -> table.row(row.apply(item).toArray(String[]::new)));
        out.println();
        out.print(table.withCells(cell -> cell.isEmpty() ? "-" : line(cell)));
        if (items.size() > maxRows) {
            out.println("... and " + (items.size() - maxRows) + " more. Use -limit=0 for all.");
        }
    }

    private void printChanges(String title, List<Changes.Write> writes) {
        if (!writes.isEmpty()) {
            out.println("\n" + line(title) + ":");
            writes.forEach(write ->
                    out.println(line(write.change().summary()) + (write.hasMore() ? " (and more in this write)" : "")));
        }
    }

    static String line(String text) {
        return EscapingStream.oneLine(shorten(text, MAX_LINE));
    }

    static String shorten(String text, int maxLength) {
        return text.codePointCount(0, text.length()) <= maxLength
                ? text
                : text.substring(0, text.offsetByCodePoints(0, maxLength)) + "...";
    }
}
