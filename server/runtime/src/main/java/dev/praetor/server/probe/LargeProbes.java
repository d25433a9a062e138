package dev.praetor.server.probe;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Limits the memory of probes with large definitions, which can be many times larger decoded than stored. They wait for
 * their turn instead of failing, because a server's lack of memory says nothing about the target. One always runs, so
 * even a definition that exceeds the limit by itself gets probed. Guarded by the worker's lock.
 *
 * @param <J> a job, which is waiting or running at most once
 */
final class LargeProbes<J> {

    /** Runs of up to this many bytes start at once. The {@link ProbeLanes} limit their number. */
    static final int SMALL_BYTES = 4096;

    private final HeapPool memory;
    private final Consumer<J> starter;
    private final SequencedMap<J, Long> waiting = new LinkedHashMap<>();
    private final Map<J, Long> running = new HashMap<>();

    /** @param starter starts a run, which must end in {@link #remove} */
    LargeProbes(long limit, Consumer<J> starter) {
        this.memory = HeapPool.of(HeapShare.RUNNING_PROBES, limit);
        this.starter = starter;
    }

    void submit(J job, long bytes) {
        if (bytes <= SMALL_BYTES) {
            starter.accept(job);
        } else {
            waiting.put(job, bytes);
            startWaiting();
        }
    }

    /** Forgets a job that has finished its run or was stopped. */
    void remove(J job) {
        Long bytes = running.remove(job);
        if (bytes != null) {
            memory.release(bytes);
        }
        if (bytes != null || waiting.remove(job) != null) {
            startWaiting();
        }
    }

    /** Forgets the jobs that have not started, so that stopping the others does not start them. */
    void clearWaiting() {
        waiting.clear();
    }

    private void startWaiting() {
        while (!waiting.isEmpty()) {
            Map.Entry<J, Long> next = waiting.firstEntry();
            long bytes = next.getValue();
            if (running.isEmpty()) {
                memory.add(bytes);
            } else if (!memory.tryReserve(bytes, bytes)) {
                return;
            }
            waiting.remove(next.getKey());
            running.put(next.getKey(), bytes);
            starter.accept(next.getKey());
        }
    }
}
