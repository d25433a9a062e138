package dev.praetor.server.heartbeat;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Digests;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.state.table.Names;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The live agents whose token this server has verified, so that a later ACL problem does not fail them at once. There is
 * at most one entry for each live row. Times are monotonic nanoseconds. Thread-safe.
 */
final class VerifiedAgents {

    /** How long the heartbeats of a verified process still count once its token is rejected. */
    static final Duration TOKEN_GRACE = Duration.ofMinutes(15);

    /**
     * Why a token is rejected, and how much longer its agent's heartbeats count.
     *
     * @param error empty if the token is not known to be rejected
     */
    record Grace(String error, Duration remaining) {
        static final Grace NOT_NEEDED = new Grace("", Duration.ZERO);
    }

    private static final class Entry {
        final byte[] process;
        final byte[] token;

        /** The last heartbeat before any rejection, so that a move back to this server starts no new grace period. */
        long acceptedAt;

        String error = "";

        /** Whether only a voucher shows that the token was valid. A rejection then starts no grace period. */
        boolean vouched;

        Entry(HeartbeatRequest request, long now) {
            process = processDigest(request);
            token = tokenDigest(request);
            acceptedAt = now;
        }

        boolean hasProcess(HeartbeatRequest request) {
            return MessageDigest.isEqual(process, processDigest(request));
        }

        boolean hasToken(HeartbeatRequest request) {
            return MessageDigest.isEqual(token, tokenDigest(request));
        }
    }

    /** By lowercase name. */
    @GuardedBy("this")
    private final Map<String, Entry> entries = new HashMap<>();

    /** Covers all details, so that a process with a rejected token cannot change its row. */
    static byte[] processDigest(HeartbeatRequest request) {
        return digest(request.agent() + " " + request.processSecret());
    }

    static byte[] tokenDigest(HeartbeatRequest request) {
        return digest(request.agent().id() + " " + request.agent().address() + " "
                + request.writeRequest().token());
    }

    private static byte[] digest(String text) {
        return Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String key(HeartbeatRequest request) {
        return Names.lower(request.agent().name());
    }

    /** Notes that a heartbeat with a valid token came from the process that holds its node. */
    synchronized void add(HeartbeatRequest request, long now) {
        entries.put(key(request), new Entry(request, now));
    }

    /** Notes a process with a valid voucher, unless this server has seen its token rejected. */
    synchronized void addVouched(HeartbeatRequest request, long now) {
        Entry known = entries.get(key(request));
        if (known == null || known.error.isEmpty() || !known.hasToken(request)) {
            Entry entry = new Entry(request, now);
            entry.vouched = true;
            entries.put(key(request), entry);
        }
    }

    /** Like {@link #add}, if the process is already known. Returns whether it was. */
    synchronized boolean renew(HeartbeatRequest request, long now) {
        Entry entry = entries.get(key(request));
        boolean isKnown = entry != null && entry.hasProcess(request);
        if (isKnown) {
            add(request, now);
        }
        return isKnown;
    }

    /** Notes that a heartbeat's token was rejected. Returns whether that starts a grace period. */
    synchronized boolean reject(HeartbeatRequest request, String error) {
        Entry entry = entries.get(key(request));
        if (entry == null || !(entry.hasProcess(request) || entry.hasToken(request))) {
            return false;
        }
        boolean starts = !entry.vouched && entry.error.isEmpty() && entry.hasProcess(request);
        entry.error = error;
        return starts;
    }

    /** Returns whether a heartbeat has the token that was verified for its node, and not rejected since. */
    synchronized boolean hasAcceptedToken(HeartbeatRequest request) {
        Entry entry = entries.get(key(request));
        return entry != null && entry.error.isEmpty() && entry.hasToken(request);
    }

    /** Returns whether a heartbeat may count although its token is not verified. */
    synchronized boolean covers(HeartbeatRequest request, long now) {
        return covering(request, now) != null;
    }

    /** Counts a heartbeat whose token is not verified. Returns null if it must not count. */
    synchronized @Nullable Grace excuse(HeartbeatRequest request, long now) {
        Entry entry = covering(request, now);
        if (entry == null) {
            return null;
        }
        if (entry.error.isEmpty()) {
            entry.acceptedAt = now;
            return Grace.NOT_NEEDED;
        }
        return new Grace(entry.error, TOKEN_GRACE.minusNanos(now - entry.acceptedAt));
    }

    /**
     * A restarted process can show only the same token. Others may have that too, so it is not enough
     * for a leave, or once it was rejected.
     */
    @GuardedBy("this")
    private @Nullable Entry covering(HeartbeatRequest request, long now) {
        Entry entry = entries.get(key(request));
        if (entry == null
                || (entry.vouched && !entry.error.isEmpty())
                || now - entry.acceptedAt >= TOKEN_GRACE.toNanos()) {
            return null;
        }
        return entry.hasProcess(request) || (entry.error.isEmpty() && !request.leaving() && entry.hasToken(request))
                ? entry
                : null;
    }

    /** Forgets an agent that is no longer alive. */
    synchronized void remove(String name) {
        entries.remove(Names.lower(name));
    }

    /** Forgets the agents that a snapshot does not have as alive. The predicate gets lowercase names. */
    synchronized void retain(Predicate<String> isAlive) {
        entries.keySet().removeIf(isAlive.negate());
    }
}
