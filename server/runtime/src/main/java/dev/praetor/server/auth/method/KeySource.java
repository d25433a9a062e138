package dev.praetor.server.auth.method;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the keys that an issuer publishes. A login fetches them again when they have expired, so that withdrawn keys
 * stop working, or when none of them signed its token. While the issuer is down the cached keys stay in use. Concurrent
 * logins share a fetch. Thread-safe; writes are guarded by the lock.
 */
final class KeySource {

    private static final Logger LOG = LoggerFactory.getLogger("server.authmethod");

    /** How long cached keys are used after a failed fetch before the next attempt. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /**
     * The outcome of the latest fetch.
     *
     * @param count the number of fetches so far
     * @param keys from the latest successful fetch
     * @param failure empty if the latest fetch succeeded
     * @param expiry when to fetch again, in {@link Clock#nanoTime}
     */
    private record FetchResult(long count, List<TrustedKey> keys, String failure, long expiry) {}

    private final KeyDocuments documents;
    private final String url;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile FetchResult last = new FetchResult(0, List.of(), "", 0);

    KeySource(KeyDocuments documents, String url, Clock clock) {
        this.documents = documents;
        this.url = url;
        this.clock = clock;
    }

    /**
     * @throws MethodException with Consul's message if none of the issuer's keys signed the token, or the keys cannot
     *     be fetched
     */
    void verify(SignedToken token) throws MethodException {
        FetchResult cached = last;
        if (!needsRefresh(cached) && token.isSignedByAny(cached.keys())) {
            return;
        }
        FetchResult newer = refreshSince(cached);
        if (!token.isSignedByAny(newer.keys())) {
            throw new MethodException(
                    newer.failure().isEmpty() ? "failed to verify id token signature" : newer.failure());
        }
    }

    /** During an outage only one login at a time waits for the issuer. */
    private boolean needsRefresh(FetchResult cached) {
        return clock.nanoTime() - cached.expiry() >= 0 && (cached.failure().isEmpty() || !lock.isLocked());
    }

    /**
     * Fetches the keys.
     *
     * @throws MethodException with Consul's message if the fetch fails
     */
    void fetch() throws MethodException {
        String failure = refreshSince(last).failure();
        if (!failure.isEmpty()) {
            throw new MethodException(failure);
        }
    }

    /** A caller that waited for another caller's fetch takes its outcome, even a failure. */
    private FetchResult refreshSince(FetchResult previous) {
        lock.lock();
        try {
            if (last.count() == previous.count()) {
                last = refetch(previous);
            }
            return last;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private FetchResult refetch(FetchResult previous) {
        try {
            WebResponse response = request();
            return new FetchResult(
                    previous.count() + 1, keys(response), "", expiryAfter(KeyDocuments.lifetime(response)));
        } catch (MethodException failed) {
            if (previous.failure().isEmpty() && !previous.keys().isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("url", Url.redacted(url))
                        .addKeyValue("error", failed.text())
                        .log("failed to refresh JWT signing keys, using the cached keys");
            }
            return new FetchResult(previous.count() + 1, previous.keys(), failed.text(), expiryAfter(RETRY_DELAY));
        }
    }

    private long expiryAfter(Duration delay) {
        return clock.nanoTime() + delay.toNanos();
    }

    private WebResponse request() throws MethodException {
        WebResponse response;
        try {
            response = documents.get(MethodUrls.parse(url));
        } catch (MethodException malformed) {
            throw new MethodException("fetching keys oidc: can't create request: " + malformed.text());
        } catch (IOException failed) {
            throw new MethodException("fetching keys oidc: get keys failed " + failed.getMessage());
        }
        if (response.code() != 200) {
            throw new MethodException(
                    "fetching keys oidc: get keys failed: " + response.status() + " " + response.excerpt());
        }
        return response;
    }

    private static List<TrustedKey> keys(WebResponse response) throws MethodException {
        try {
            return TrustedKey.parseJwks(response.body());
        } catch (MethodException malformed) {
            throw new MethodException("fetching keys oidc: failed to decode keys: "
                    + KeyDocuments.describeParseError(response, malformed.text()) + " " + response.excerpt());
        }
    }
}
