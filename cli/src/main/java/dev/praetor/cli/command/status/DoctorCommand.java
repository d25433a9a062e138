package dev.praetor.cli.command.status;

import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.FindingReport;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code doctor}: prints the findings of the agent's and the servers' checks. They alone decide the exit code, because a
 * failing application must not block a rolling restart.
 */
public final class DoctorCommand implements Command {
    /** Longer than the agent waits for silent servers. */
    private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(10);

    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = new ReportFormat(flags);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (!format.accepts(requests.parse(arguments, terminal), terminal)) {
            return FindingReport.FAILED;
        }
        ConsulClient agent = requests.connect(terminal);
        try (OwnedTimers timers = new SleepingTimers("doctor-timers")) {
            Reads.Pending doctor = Reads.Pending.of(() -> agent.get(requests.inDatacenter(ReportReader.DOCTOR)));
            if (format.isJson()) {
                Verdict verdict = readVerdict(agent.withTimeout(timers, VERDICT_TIMEOUT));
                return FindingReport.print(withVerdict(doctor.get().json(), verdict), true, terminal.out());
            }
            Object findings = doctor.get().json();
            int code = FindingReport.print(findings, false, terminal.out());
            terminal.out().println("\nFor the health of services and nodes, run: praetor status");
            terminal.out().println(summary(Fields.objects(findings)));
            return code;
        } catch (ClientException e) {
            terminal.error().println("Error checking the cluster: " + e.getMessage());
            return FindingReport.FAILED;
        }
    }

    private Verdict readVerdict(ConsulClient agent) {
        try {
            Map<String, @Nullable Object> report = agent.get(requests.inDatacenter("/v1/praetor/verdict"))
                    .requireSuccess()
                    .object();
            return new Verdict(Verdict.Level.of(Fields.text(report, "Status")), Fields.strings(report, "Summary"));
        } catch (ClientException e) {
            return Verdict.UNREADABLE;
        }
    }

    /** Scripts expect a list in which every entry is a check, so the verdict is a field of the first. */
    private static List<Map<String, @Nullable Object>> withVerdict(@Nullable Object findings, Verdict verdict) {
        List<Map<String, @Nullable Object>> entries = new ArrayList<>(Fields.objects(findings));
        if (!entries.isEmpty()) {
            Map<String, @Nullable Object> first = new LinkedHashMap<>(entries.getFirst());
            first.put("Verdict", ReportJson.of(verdict));
            entries.set(0, first);
        }
        return entries;
    }

    private static String summary(List<Map<String, @Nullable Object>> findings) {
        int[] bySeverity = new int[3];
        findings.forEach(finding -> bySeverity[Finding.severity(Fields.text(finding, "Level"))]++);
        String result = findings.isEmpty() || bySeverity[2] > 0 ? "Failed" : bySeverity[1] > 0 ? "Warning" : "Passed";
        return "%s: %d ok, %d warn, %d fail".formatted(result, bySeverity[0], bySeverity[1], bySeverity[2]);
    }

    @Override
    public int abortedExitCode() {
        return FindingReport.FAILED;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor doctor [options]

              Checks the servers and the agent for common problems, and prints a fix for
              each. Causes come first, and problems that only follow from them are omitted.
              It works without a leader. For your services and nodes, run praetor status.

              Exits with 0 if all of its own checks pass, even if a service is down. Exits
              with 1 after a warning, and with 2 after a failure or if the checks cannot run.\
            """);
    }
}
