package dev.praetor.cli.command.kv;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints the steps of a sync as they happen, or collects them into one JSON object. Thread-safe. */
final class SyncOutput {

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    private final ReportFormat format;
    private final Terminal terminal;

    @GuardedBy("this")
    private final Map<String, Object> json = new LinkedHashMap<>();

    @GuardedBy("this")
    private final List<String> warnings = new ArrayList<>();

    @GuardedBy("this")
    private Duration nextProgress = Duration.ZERO;

    @GuardedBy("this")
    private boolean wasObserving;

    @GuardedBy("this")
    private boolean aborted;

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
        put("Prefix", stored.prefix());
        put("Index", stored.index());
        put("Changes", changes);
        synchronized (this) {
            put("Warnings", warnings);
        }
        put("Unchecked", List.copyOf(plan.unchecked()));
    }

    synchronized void warn(String warning) {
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
        put("AppliedIndex", index);
        println("Applied " + KeyFiles.count(changes, "change") + " at index " + index + ".");
    }

    void candidate(String id) {
        put("Candidate", id);
    }

    void canaries(String verb, int changes, CanaryChoice choice) {
        put(
                "Canaries",
                choice.canaries().stream()
                        .map(canary -> fields(Verdict.of(canary.id(), Verdict.PENDING, ""), ""))
                        .toList());
        println(verb + " " + KeyFiles.count(changes, "change") + " on "
                + choice.canaries().size() + " of " + KeyFiles.count(choice.followers(), "instance") + ".");
    }

    void tried(List<Verdict> verdicts, Function<Verdict, String> reasons) {
        put("Canaries", list(verdicts, reasons));
    }

    /** @param states those of the canaries after their candidate has ended, or null if they are unknown */
    void dropped(@Nullable List<Verdict> states, Function<Verdict, String> reasons) {
        if (states == null) {
            println("Nothing was stored.");
            warn("the state of the canaries is unknown. They return to the stored version within 30s.");
        } else if (states.size() == 1 && states.getFirst().is(ConfigReport.APPLIED) && !format.isJson()) {
            println("Nothing was stored. "
                    + ReportText.printable(states.getFirst().serviceId()) + " is back on the stored version.");
        } else {
            println("Nothing was stored." + (states.isEmpty() ? "" : " The canaries' status on the stored version:"));
            put("RolledBackInstances", list(states, reasons));
        }
    }

    /** Returns a listener for the elapsed time. It prints a line when the phase changes, and at intervals within it. */
    synchronized Consumer<Duration> progress(Rollout rollout) {
        nextProgress = Duration.ZERO;
        return elapsed -> progress(rollout, elapsed);
    }

    private synchronized void progress(Rollout rollout, Duration elapsed) {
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

    void instances(List<Verdict> verdicts, Function<Verdict, String> reasons) {
        put("Instances", list(verdicts, reasons));
    }

    /** @param states null if they are unknown */
    void recovered(@Nullable List<Verdict> states, Function<Verdict, String> reasons) {
        if (states == null) {
            warn("the reports could not be read after the rollback. Check the instances with \"praetor kv status\".");
            return;
        }
        println(states.isEmpty() ? "After the rollback, no instance follows the keys." : "After the rollback:");
        put("RolledBackInstances", list(states, reasons));
    }

    private List<Object> list(List<Verdict> verdicts, Function<Verdict, String> reasons) {
        List<Object> instances = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            String reason = reasons.apply(verdict);
            instances.add(fields(verdict, reason));
            println(ReportText.line(verdict.node(), verdict.serviceId(), verdict.status(), reason));
        }
        return instances;
    }

    private static Map<String, Object> fields(Verdict verdict, String reason) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("Node", verdict.node());
        fields.put("ServiceID", verdict.serviceId());
        fields.put("Status", verdict.status());
        fields.put("Reason", reason);
        return fields;
    }

    void rolledBack(@Unsigned long index) {
        put("RolledBackIndex", index);
        println("Rolled back at index " + index + ".");
    }

    synchronized void failed(String message) {
        if (aborted) {
            return;
        }
        put("Error", message);
        terminal.error().println("Error syncing: " + message);
        terminal.error().flush();
    }

    /** Prints a last error and the JSON object, and silences the steps that are still running. */
    synchronized void abort(String message) {
        failed(message);
        finish();
        aborted = true;
    }

    synchronized void finish() {
        format.printJson(json, terminal);
        terminal.out().flush();
        terminal.error().flush();
    }

    private synchronized void put(String field, Object value) {
        json.put(field, value);
    }

    private synchronized void println(String line) {
        if (!format.isJson() && !aborted) {
            terminal.out().println(line);
            terminal.out().flush();
        }
    }
}
