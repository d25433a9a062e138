package dev.praetor.cli.command.kv;

import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the steps of a sync as they happen, or collects them into one JSON object. Not thread-safe. */
final class SyncOutput {

    private final ReportFormat format;
    private final Terminal terminal;
    private final Map<String, Object> json = new LinkedHashMap<>();

    SyncOutput(ReportFormat format, Terminal terminal) {
        this.format = format;
        this.terminal = terminal;
    }

    void plan(StoredKeys stored, SyncPlanner.Plan plan) {
        List<Object> changes = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (KeyChange change : plan.changes()) {
            if (format.isJson()) {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("Key", change.key());
                fields.put("Op", change.op());
                fields.put("Diff", change.diff());
                changes.add(fields);
            } else {
                text.append(change.heading()).append(System.lineSeparator());
                change.diff().forEach(line -> text.append("    ").append(line).append(System.lineSeparator()));
            }
        }
        terminal.out().print(text);
        terminal.out().flush();
        plan.warnings().forEach(warning -> terminal.error().println("Warning: " + warning));
        terminal.error().flush();
        json.put("Prefix", stored.prefix());
        json.put("Index", stored.index());
        json.put("Changes", changes);
        json.put("Warnings", plan.warnings());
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

    void instances(List<Rollout.Verdict> verdicts) {
        List<Object> instances = new ArrayList<>();
        for (Rollout.Verdict verdict : verdicts) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("Node", verdict.node());
            fields.put("ServiceID", verdict.serviceId());
            fields.put("Status", verdict.status());
            fields.put("Reason", verdict.reason());
            instances.add(fields);
            println(ReportText.line(verdict.node(), verdict.serviceId(), verdict.status(), verdict.reason()));
        }
        json.put("Instances", instances);
        if (verdicts.isEmpty()) {
            println("No healthy instance follows the changed keys, so there is nothing to wait for.");
        }
    }

    void rolledBack(@Unsigned long index) {
        json.put("RolledBackIndex", index);
        println("Rolled back at index " + index + ".");
    }

    void failed(String message) {
        json.put("Error", message);
        terminal.error().println("Error syncing: " + message);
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
