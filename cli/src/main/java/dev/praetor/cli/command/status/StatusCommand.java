package dev.praetor.cli.command.status;

import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.command.UnknownNames;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.FindingReport;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.verdict.Verdict;
import java.time.Duration;
import java.util.List;

/** {@code status}: summarizes the health of a datacenter or of one service. */
public final class StatusCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = ReportFormat.of(flags);
    private final Setting<Long> limit = flags.integer(
            "limit",
            ReportReader.EXPLAINED,
            "Maximum number of rows per list, or 0 for all. Only the first " + ReportReader.EXPLAINED
                    + " show a time.");
    private final Setting<Duration> timeout =
            flags.duration("timeout", ReportReader.TIMEOUT, "Time limit for each request.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.size() > 1) {
            return fail(terminal, "Too many arguments (expected 0 or 1, got " + rest.size() + ")");
        }
        if (rest.contains("")) {
            return fail(terminal, "The service name is empty. Omit it to see all services.");
        }
        if (limit.get() < 0) {
            return fail(terminal, "Invalid -limit " + limit.get() + ": must not be negative");
        }
        if (!timeout.get().isPositive()) {
            return fail(terminal, "Invalid -timeout: must be positive");
        }
        String service = rest.isEmpty() ? "" : rest.getFirst();
        try (OwnedTimers timers = new SleepingTimers("status-timers")) {
            ConsulClient agent = requests.connect(terminal).withTimeout(timers, timeout.get());
            Report report = ReportReader.of(new Reads(agent, requests, terminal), service)
                    .read();
            int code = print(report, terminal);
            if (!service.isEmpty() && report.services().isEmpty() && report.filtering() == AclFiltering.NONE) {
                new UnknownNames(agent, target -> requests.applyScope(target.with("stale", ""), terminal), terminal)
                        .checkService(service);
            }
            return code;
        } catch (ClientException e) {
            return fail(terminal, "Error reading the status: " + e.getMessage());
        }
    }

    private int print(Report report, Terminal terminal) {
        Verdict verdict = report.verdict();
        long rows = limit.get() == 0 ? Long.MAX_VALUE : limit.get();
        if (!format.printJson(new ReportJson(report, rows).tree(verdict), terminal)) {
            new ReportText(report, rows, terminal.out()).print(verdict);
        }
        terminal.out().flush();
        report.filtering().report(AclFiltering.Listing.INSTANCES, terminal);
        report.warnings().forEach(warning -> terminal.error().println(ReportText.line("Warning: " + warning)));
        return switch (verdict.level()) {
            case PASSING -> 0;
            case WARNING -> 1;
            case CRITICAL, UNKNOWN -> FindingReport.FAILED;
        };
    }

    private int fail(Terminal terminal, String message) {
        terminal.error().println(ReportText.line(message));
        return abortedExitCode();
    }

    @Override
    public int abortedExitCode() {
        return FindingReport.FAILED;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor status [options] [SERVICE]

              Shows the servers, the services and nodes that are failing, why and since
              when, and what changed just before. With SERVICE, it lists that service's
              failing instances. It always allows stale reads, so it works without a leader.

                  $ praetor status
                  $ praetor status web

              Exits with 2 if a service is down, a doctor check fails, or health is unknown,
              as without a leader. Exits with 1 after any other failure, such as a missing
              server, or if ACLs may hide one. Otherwise it exits with 0, even if some
              instances are in maintenance.\
            """);
    }
}
