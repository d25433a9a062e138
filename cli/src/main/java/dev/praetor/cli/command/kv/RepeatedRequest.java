package dev.praetor.cli.command.kv;

import dev.praetor.base.time.Backoff;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Sends a request that is safe to repeat until its outcome is known, so that it outlasts a short outage. */
final class RepeatedRequest {

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

    interface Attempt {
        AgentResponse send() throws ClientException;
    }

    /** @param repeated whether an earlier attempt may have taken effect */
    record Outcome(AgentResponse response, boolean repeated) {}

    private RepeatedRequest() {}

    /** Returns the first response that a retry would not change, or throws the last error once the time is up. */
    static Outcome send(Duration limit, Attempt attempt) throws ClientException {
        long end = System.nanoTime() + limit.toNanos();
        for (int failures = 0; ; failures++) {
            try {
                AgentResponse response = sendOnce(end - System.nanoTime(), attempt);
                return new Outcome(isTemporary(response.status()) ? response.requireSuccess() : response, failures > 0);
            } catch (ClientException e) {
                long delay = BACKOFF.jittered(failures + 1, ThreadLocalRandom.current())
                        .toNanos();
                if (end - System.nanoTime() <= delay || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(delay);
            }
        }
    }

    private static boolean isTemporary(int status) {
        return status == 429 || (status >= 500 && status != 501 && status != 507);
    }

    /** The client has no timeout, so a request to a frozen agent is abandoned on its thread. */
    private static AgentResponse sendOnce(long timeoutNanos, Attempt attempt) throws ClientException {
        FutureTask<AgentResponse> task = new FutureTask<>(attempt::send);
        Thread.ofPlatform().daemon().name("repeated-request").start(task);
        try {
            return task.get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClientException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        } catch (TimeoutException e) {
            throw new ClientException("the agent did not respond in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientException("the request was interrupted");
        }
    }
}
