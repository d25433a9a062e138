package dev.praetor.server.auth.method;

import dev.praetor.base.http.WebRequest;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;

/**
 * Repeats a request while the server responds with 429 or 5xx and a {@code Retry-After} in seconds, as client-go does.
 * Blocks; thread-safe.
 */
record RetryAfter(Redirects redirects, Clock clock, Timers timers) {

    private static final int MAX_RETRIES = 10;

    /** No retry starts later than this after the first attempt, because a login is waiting. */
    private static final Duration RETRY_DEADLINE = Duration.ofSeconds(20);

    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}");

    /** Returns the last response, which is the server's error if the retries ran out. */
    WebResponse send(WebRequest request) throws IOException {
        long start = clock.nanoTime();
        for (int retries = 0; ; retries++) {
            WebResponse response = redirects.follow(request);
            String seconds = response.header("retry-after");
            boolean retryable = response.code() == 429 || response.code() >= 500;
            if (!retryable
                    || retries == MAX_RETRIES
                    || !SECONDS.matcher(seconds).matches()) {
                return response;
            }
            Duration delay = Duration.ofSeconds(Long.parseLong(seconds));
            if (delay.plusNanos(clock.nanoTime() - start).compareTo(RETRY_DEADLINE) > 0) {
                return response;
            }
            if (delay.isPositive()) {
                await(request, delay);
            }
        }
    }

    private void await(WebRequest request, Duration delay) throws InterruptedIOException {
        CountDownLatch due = new CountDownLatch(1);
        Timers.Timeout timeout = timers.schedule(delay, due::countDown);
        try {
            due.await();
        } catch (InterruptedException stopped) {
            timeout.cancel();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(request + ": interrupted");
        }
    }
}
