package dev.praetor.cli.command.kv;

import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints the steps of a sync as they happen, or collects them into one JSON object. Not thread-safe. */
final class SyncOutput {

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    private final ReportFormat format;
    private final Terminal terminal;
    private final Map<String, Object> json = new LinkedHashMap<>();

    private final List<String> warnings = new ArrayList<>();
    private Duration nextProgress = Duration.ZERO;
    private boolean wasObserving;

    SyncOutput(ReportFormat format, Terminal terminal) {
        this.format = format;
        this.terminal = terminal;
    }

    void plan(StoredKeys stored, SyncPlanner.Plan plan, boolean withText) {
        List<Object> changes = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (KeyChange change : plan.changes()) {
            List<String> diff = ValueDiff.lines(change.oldValue(), change.newValue(), withText);
            if (format.isJson()) {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("Key", change.key());
                fields.put("Op", change.op());
                fields.put("Diff", diff);
                changes.add(fields);
            } else {
                text.append(change.heading()).append(System.lineSeparator());
                diff.forEach(line -> text.append("    ").append(line).append(System.lineSeparator()));
                if (plan.unchecked().contains(change.key())) {
                    text.append("    (syntax not checked)").append(System.lineSeparator());
                }
            }
        }
        terminal.out().print(text);
        terminal.out().flush();
        plan.warnings().forEach(this::warn);
        json.put("Prefix", stored.prefix());
        json.put("Index", stored.index());
        json.put("Changes", changes);
        json.put("Warnings", warnings);
        json.put("Unchecked", List.copyOf(plan.unchecked()));
    }

    void warn(String warning) {
        warnings.add(warning);
        terminal.error().println("Warning: " + warning);
        terminal.error().flush();
    }

    void notApplied(int changes, @Unsigned long index) {
        println(
                changes == 0
                        ? "No changes at index " + index + "."
                        : "Nothing was changed. To apply " + KeyFiles.count(changes, "change")
                                + ", run again with -cas=" + index + " -yes");
    }

    void applied(int changes, @Unsigned long index) {
        json.put("AppliedIndex", index);
        println("Applied " + KeyFiles.count(changes, "change") + " at index " + index + ".");
    }

    /** Prints a line when the phase changes, and at intervals within it. */
    void progress(Rollout rollout, Duration elapsed) {
        boolean observing = rollout.phase() == Rollout.Phase.OBSERVING && !rollout.isUnreadable();
        int pending = rollout.count(Verdict.PENDING);
        boolean finishing = rollout.phase() == Rollout.Phase.CONFIRMING && pending == 0 && !rollout.isUnreadable();
        if (finishing || (observing == wasObserving && elapsed.compareTo(nextProgress) < 0)) {
            return;
        }
        wasObserving = observing;
        nextProgress = elapsed.plus(PROGRESS_INTERVAL);
        if (rollout.isUnreadable()) {
            println("Cannot read the reports, retrying.");
            return;
        }
        String awaited = pending == 0 ? "healthy instances" : KeyFiles.count(pending, "report");
        long seconds =
                Math.max(0, Math.ceilDiv(rollout.deadline().minus(elapsed).toMillis(), 1000));
        println((wasObserving ? "Observing health" : "Waiting for " + awaited) + ", " + seconds + "s left.");
    }

    void instances(List<Verdict> verdicts, Function<InstanceReport, String> reasons) {
        json.put("Instances", list(verdicts, reasons));
    }

    /** @param states null if they are unknown */
    void recovered(@Nullable List<Verdict> states, Function<InstanceReport, String> reasons) {
        if (states == null) {
            warn("the reports could not be read after the rollback. Check the instances with \"praetor kv status\".");
            return;
        }
        println(states.isEmpty() ? "After the rollback, no instance follows the keys." : "After the rollback:");
        json.put("RolledBackInstances", list(states, reasons));
    }

    private List<Object> list(List<Verdict> verdicts, Function<InstanceReport, String> reasons) {
        List<Object> instances = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            InstanceReport report = verdict.report();
            String reason = report == null ? "" : reasons.apply(report);
            reason += reason.isEmpty() || verdict.note().isEmpty() ? verdict.note() : " (" + verdict.note() + ")";
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("Node", verdict.node());
            fields.put("ServiceID", verdict.serviceId());
            fields.put("Status", verdict.status());
            fields.put("Reason", reason);
            instances.add(fields);
            println(ReportText.line(verdict.node(), verdict.serviceId(), verdict.status(), reason));
        }
        return instances;
    }

    void rolledBack(@Unsigned long index) {
        json.put("RolledBackIndex", index);
        println("Rolled back at index " + index + ".");
    }

    void failed(String message) {
        json.put("Error", message);
        terminal.error().println("Error syncing: " + message);
        terminal.error().flush();
    }

    void finish() {
        format.printJson(json, terminal);
        terminal.out().flush();
        terminal.error().flush();
    }

    private void println(String line) {
        if (!format.isJson()) {
            terminal.out().println(line);
            terminal.out().flush();
        }
    }
}
