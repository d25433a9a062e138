package dev.praetor.server.probe;

import dev.praetor.model.probe.ProbeDelay;
import dev.praetor.model.probe.ProbeReport;
import dev.praetor.model.probe.ProbeReports;
import dev.praetor.server.agentless.OutputMemory;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** The latest report and delay of each job, until the leader collects it. Bounded in bytes. Guarded by the worker's lock. */
final class UnsentReports {

    private final OutputMemory outputs;
    private final SequencedMap<Long, ProbeReport> reports = new LinkedHashMap<>();

    private final Map<Long, ProbeDelay> delays = new HashMap<>();

    UnsentReports(long limit) {
        outputs = new OutputMemory(limit);
    }

    /** Adds a report. If it replaces another, it keeps that one's place in the queue. */
    void put(ProbeReport report) {
        ProbeReport held =
                new ProbeReport(report.id(), report.status(), outputs.hold(report.output()), report.inconclusive());
        ProbeReport replaced = reports.put(held.id(), held);
        if (replaced != null) {
            outputs.release(replaced.output());
        }
    }

    void put(ProbeDelay delay) {
        delays.put(delay.id(), delay);
    }

    void remove(long id) {
        delays.remove(id);
        ProbeReport removed = reports.remove(id);
        if (removed != null) {
            outputs.release(removed.output());
        }
    }

    /** Removes and returns the oldest reports. */
    ProbeReports take() {
        List<ProbeReport> batch = Batches.take(reports, ProbeReport::output);
        batch.forEach(report -> outputs.release(report.output()));
        List<ProbeDelay> due = delays.values().stream()
                .filter(delay -> !reports.containsKey(delay.id()))
                .toList();
        due.forEach(delay -> delays.remove(delay.id()));
        return new ProbeReports(batch, !reports.isEmpty(), due);
    }

    void clear() {
        reports.clear();
        delays.clear();
        outputs.releaseAll();
    }
}
