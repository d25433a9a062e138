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
import dev.praetor.model.verdict.Verdict;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code doctor}: prints the findings of the agent's and the servers' checks, and then the verdict of {@code status}.
 * Only the findings decide the exit code, because a failing application must not block a rolling restart.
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
            Verdict verdict = readVerdict(agent.withTimeout(timers, VERDICT_TIMEOUT));
            Object findings = doctor.get().json();
            if (format.isJson()) {
                return FindingReport.print(withVerdict(findings, verdict), true, terminal.out());
            }
            int code = FindingReport.print(findings, false, terminal.out());
            print(verdict, terminal.out());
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

    private static void print(Verdict verdict, PrintStream out) {
        out.println();
        out.println(ReportText.line("Verdict: " + verdict.summary()));
        if (verdict.level() != Verdict.Level.PASSING) {
            out.println("For the health of services and nodes, run: praetor status");
        }
        out.println("The exit code depends only on the checks above, not on the verdict.");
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
              It works without a leader. It ends with the same verdict as praetor status,
              which also covers your services and nodes.

              Exits with 0 if all of its own checks pass, even if a service is down. Exits
              with 1 after a warning, and with 2 after a failure or if the checks cannot run.\
            """);
    }
}
