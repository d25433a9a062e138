package dev.praetor.cli.command.kv;

import dev.praetor.model.candidate.Candidate;

/** Renews a candidate until it is closed, on its own thread so that a slow query cannot let it expire. Thread-safe. */
final class CandidateLease implements AutoCloseable {

    private final Thread renewer;
    private volatile boolean ended;

    CandidateLease(Candidates candidates, String id) {
        renewer = Thread.ofPlatform().daemon().name("candidate-lease").start(() -> renew(candidates, id));
    }

    private void renew(Candidates candidates, String id) {
        try {
            for (long sent = System.nanoTime(); candidates.renew(id); sent = System.nanoTime()) {
                Thread.sleep(Math.max(
                        1,
                        Candidate.RENEW_INTERVAL
                                .minusNanos(System.nanoTime() - sent)
                                .toMillis()));
            }
            ended = true;
        } catch (InterruptedException closed) {
            // The job has stored or dropped the candidate.
        }
    }

    /** Returns whether the servers have rejected a renewal. */
    boolean hasEnded() {
        return ended;
    }

    @Override
    public void close() {
        renewer.interrupt();
    }
}
