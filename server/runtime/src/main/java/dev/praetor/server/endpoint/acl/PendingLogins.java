package dev.praetor.server.endpoint.acl;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.server.auth.method.OidcChallenge;
import dev.praetor.server.leader.LeaderTask;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** The OIDC logins that wait for their callback. They exist only in the leader's memory. Thread-safe. */
final class PendingLogins implements LeaderTask {

    static final int MAX_LOGINS = 10_000;
    static final Duration LIFETIME = Duration.ofMinutes(10);

    /**
     * A login in progress.
     *
     * @param methodIndex the auth method's modify index when the login started
     * @param description the description of the token to create
     */
    record Login(
            String method, long methodIndex, OidcChallenge challenge, String clientNonceHash, String description) {}

    private record Entry(Login login, long startedNanos) {}

    private final Clock clock;

    /** Oldest first. */
    @GuardedBy("this")
    private final LinkedHashMap<String, Entry> byState = new LinkedHashMap<>();

    PendingLogins(Clock clock) {
        this.clock = clock;
    }

    /** Adds a login, and drops the oldest one if the limit is reached. */
    synchronized void add(Login login) {
        dropExpired();
        if (byState.size() == MAX_LOGINS) {
            byState.pollFirstEntry();
        }
        byState.put(login.challenge().state(), new Entry(login, clock.nanoTime()));
    }

    /** Removes and returns a login, or returns {@code null} if the state is unknown, used or expired. */
    synchronized @Nullable Login take(String state) {
        dropExpired();
        Entry entry = byState.remove(state);
        return entry == null ? null : entry.login();
    }

    @GuardedBy("this")
    private void dropExpired() {
        long now = clock.nanoTime();
        while (!byState.isEmpty() && now - byState.firstEntry().getValue().startedNanos() >= LIFETIME.toNanos()) {
            byState.pollFirstEntry();
        }
    }

    @Override
    public void start(long term) {}

    @Override
    public synchronized void stop() {
        byState.clear();
    }
}
