package dev.praetor.bench.scenario;

import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.Optional;

/** Measures a target's CPU time and memory growth since a baseline, including processes started after it. */
record ResourceUsage(Target target, long microsBefore, long bytesBefore) {

    static ResourceUsage of(Target target) throws IOException {
        Optional<ProcessMetrics> process = target.process();
        return process.isPresent()
                ? new ResourceUsage(
                        target, process.get().cpuMicros(), process.get().residentBytes())
                : new ResourceUsage(target, 0, 0);
    }

    /** Returns the CPU time since the baseline in microseconds, or NaN if unknown. */
    double cpuMicros() throws IOException {
        Optional<ProcessMetrics> process = target.process();
        return process.isPresent() ? process.get().cpuMicros() - microsBefore : Double.NaN;
    }

    /** Returns the growth of resident memory since the baseline, which may be negative, or NaN if unknown. */
    double grownBytes() throws IOException {
        Optional<ProcessMetrics> process = target.process();
        return process.isPresent() ? process.get().residentBytes() - bytesBefore : Double.NaN;
    }
}
