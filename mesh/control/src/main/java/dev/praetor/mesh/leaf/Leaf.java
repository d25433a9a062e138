package dev.praetor.mesh.leaf;

import dev.praetor.base.pki.Validity;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One certificate and its readers. It is renewed only while it has readers, with one of their tokens, and is dropped
 * after an hour without any. Owned by the manager's mailbox.
 */
final class Leaf {

    static final Duration IDLE_LIMIT = Duration.ofHours(1);

    /** Timers stand still while the machine is suspended, so the wall clock is consulted at least this often. */
    private static final Duration MAX_SLEEP = Duration.ofMinutes(1);

    /** Certificates are backdated by this much, so a clock that goes back further may invalidate them. */
    private static final Duration BACKDATING = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger("agent.leaf-certs");

    /**
     * What all leaves share.
     *
     * @param timers runs its tasks in the mailbox
     * @param saved removes and returns a certificate from before the agent restarted
     * @param dropped called when a leaf is dropped
     */
    record Context(
            LeafSigner signer,
            Executor mailbox,
            Clock clock,
            Timers timers,
            RandomGenerator random,
            Function<LeafKey, @Nullable SavedLeaf> saved,
            Consumer<LeafKey> dropped) {}

    interface Reader {

        String token();

        /** Checks permissions, then fetches the {@linkplain #available available} certificate. */
        void refresh();

        void failed(Throwable cause);
    }

    private final LeafKey key;
    private final Context context;
    private final SequencedSet<Reader> readers = new LinkedHashSet<>();
    private @Nullable IndexedCARoots roots;
    private @Nullable IssuedCert certificate;

    /** The trust domain and signing key that were active when the certificate was requested. */
    private String issuer = "";

    private Instant due = Instant.EPOCH;
    private Instant lastUsed;
    private Timers.@Nullable Timeout timer;
    private Instant lastAdvanced = Instant.EPOCH;
    private int failures;

    /** The number of consecutive requests that a rate limit rejected. */
    private int rateLimited;

    /** The number of consecutive certificates that were not valid yet. */
    private int postdated;

    private boolean signing;
    private boolean dropped;

    Leaf(LeafKey key, Context context, @Nullable IndexedCARoots roots) {
        this.key = key;
        this.context = context;
        this.roots = roots;
        this.lastUsed = now();
    }

    void attach(Reader reader) {
        readers.addFirst(reader);
        if (valid() == null) {
            // The new reader has nothing to fall back on, and its token may work where others failed.
            due = now();
        }
        advance();
    }

    void detach(Reader reader) {
        readers.remove(reader);
        lastUsed = now();
        advance();
    }

    /**
     * Returns the certificate for a reader, or null if it has to wait. A new reader waits for the first attempt at
     * renewal, so that it does not start with a certificate that is about to be replaced.
     */
    @Nullable
    IssuedCert available(boolean hasCertificate) {
        return signing && failures == 0 && !hasCertificate ? null : valid();
    }

    boolean isUnused() {
        return readers.isEmpty();
    }

    LeafStatus status() {
        Instant now = now();
        boolean watched = !isUnused();
        Duration timeLeft = certificate != null && (watched || now.isBefore(due))
                ? Duration.between(now, certificate.validBefore())
                : null;
        return new LeafStatus(key, watched, timeLeft, watched && failures > 0, watched ? rateLimited : 0);
    }

    /** Returns null if there is nothing to save. An agent gets its own certificate when it enrolls. */
    @Nullable
    SavedLeaf saved() {
        IssuedCert valid = valid();
        return valid == null || key.kind() == LeafKey.Kind.AGENT ? null : new SavedLeaf(key, valid, issuer, due);
    }

    void adopt(IssuedCert issued, IndexedCARoots issuedUnder) {
        accept(issued, issuerOf(issuedUnder));
        advance();
    }

    void rootsChanged(IndexedCARoots changed) {
        boolean rotated = roots == null || !issuerOf(roots).equals(issuerOf(changed));
        roots = changed;
        if (rotated && certificate == null) {
            due = now();
        } else if (rotated) {
            renewSoonIfRotated();
        }
        advance();
    }

    /** Passes a failure on to the readers, unless they can keep using the certificate. */
    void report(Throwable cause) {
        boolean usable = valid() != null;
        for (Reader reader : List.copyOf(readers)) {
            if (usable) {
                reader.refresh();
            } else {
                reader.failed(cause);
            }
        }
    }

    void drop() {
        if (!dropped) {
            dropped = true;
            cancelTimer();
            context.dropped().accept(key);
        }
    }

    /** Takes the next step, or sets the timer for it. */
    private void advance() {
        cancelTimer();
        if (dropped || signing) {
            return;
        }
        Instant now = now();
        if (now.isBefore(lastAdvanced.minus(BACKDATING))) {
            due = now;
            lastUsed = now;
        }
        lastAdvanced = now;
        if (readers.isEmpty()) {
            Instant end = lastUsed.plus(IDLE_LIMIT);
            if (certificate == null || !now.isBefore(end)) {
                drop();
            } else {
                sleep(now, end);
            }
        } else if (now.isBefore(due)) {
            sleep(now, due);
        } else if (roots != null) {
            resumeOrSign(roots);
        }
    }

    private void resumeOrSign(IndexedCARoots current) {
        SavedLeaf saved = context.saved().apply(key);
        if (saved == null
                || !saved.issuer().equals(issuerOf(current))
                || Validity.isPostdated(saved.certificate().validAfter(), now())
                || !now().isBefore(saved.certificate().validBefore())) {
            sign(current);
            return;
        }
        certificate = saved.certificate();
        issuer = saved.issuer();
        due = saved.due();
        advance();
        List.copyOf(readers).forEach(Reader::refresh);
    }

    private void sleep(Instant now, Instant until) {
        Duration delay = Duration.between(now, until);
        timer = context.timers().schedule(delay.compareTo(MAX_SLEEP) > 0 ? MAX_SLEEP : delay, this::advance);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void sign(IndexedCARoots current) {
        signing = true;
        String requestedUnder = issuerOf(current);
        Consumer<Outcome<IssuedCert>> done =
                outcome -> context.mailbox().execute(() -> signed(outcome, requestedUnder));
        if (current.trustDomain().isEmpty() || current.active() == null) {
            done.accept(new Outcome.Failure<>(new RpcException("cluster has no CA bootstrapped yet")));
            return;
        }
        // Readers take turns, so that one revoked token cannot block the renewal.
        Reader reader = readers.removeFirst();
        readers.addLast(reader);
        context.signer().sign(key, current.trustDomain(), reader.token()).whenDone(done);
    }

    private void signed(Outcome<IssuedCert> outcome, String requestedUnder) {
        signing = false;
        if (dropped) {
            return;
        }
        switch (outcome) {
            case Outcome.Success<IssuedCert>(IssuedCert issued) -> {
                accept(issued, requestedUnder);
                report(new RpcException("the new leaf certificate for \"" + key.name() + "\" expired at "
                        + issued.validBefore() + "; check the clocks of this agent and the servers"));
            }
            case Outcome.Failure<IssuedCert>(Throwable cause) -> {
                backOff(cause);
                report(cause);
            }
        }
        advance();
    }

    private void accept(IssuedCert issued, String issuedUnder) {
        certificate = withRisingIndex(issued);
        issuer = issuedUnder;
        failures = 0;
        rateLimited = 0;
        Instant now = now();
        postdated = Validity.isPostdated(issued.validAfter(), now) ? postdated + 1 : 0;
        // If this agent's clock is the wrong one, every attempt has the same result, so they back off.
        due = now.plus(
                postdated > 0
                        ? RenewalSchedule.afterRateLimit(postdated, context.random())
                        : RenewalSchedule.renewal(issued.validAfter(), issued.validBefore(), now, context.random()));
        renewSoonIfRotated();
    }

    /** Blocking queries would miss a renewal whose index did not rise. */
    private IssuedCert withRisingIndex(IssuedCert issued) {
        long lowest = certificate == null ? 1 : certificate.raftIndex().modifyIndex() + 1;
        return issued.raftIndex().modifyIndex() >= lowest
                ? issued
                : IssuedCertBuilder.from(issued)
                        .raftIndex(new RaftIndex(lowest, lowest))
                        .build();
    }

    private void renewSoonIfRotated() {
        if (roots != null && !issuer.equals(issuerOf(roots))) {
            Instant soon = now().plus(RenewalSchedule.afterRotation(context.random()));
            due = soon.isBefore(due) ? soon : due;
        }
    }

    private void backOff(Throwable cause) {
        failures++;
        rateLimited = ErrorCode.of(cause) == ErrorCode.RATE_LIMITED ? rateLimited + 1 : 0;
        String message = String.valueOf(cause.getMessage());
        // Without a certificate the workload is down, which justifies the shorter delays.
        Duration delay = rateLimited > 0 && valid() != null
                ? RenewalSchedule.afterRateLimit(failures, context.random())
                : RenewalSchedule.afterError(failures, context.random());
        due = now().plus(delay);
        if (certificate != null) {
            boolean overdue = RenewalSchedule.isOverdue(certificate.validAfter(), certificate.validBefore(), now());
            LOG.atLevel(overdue ? Level.ERROR : Level.WARN)
                    .log(
                            "Failed to renew the leaf certificate for \"{}\", which expires at {}; retrying in {}s: {}",
                            key.name(),
                            certificate.validBefore(),
                            delay.toSeconds(),
                            message);
        }
    }

    private @Nullable IssuedCert valid() {
        if (certificate == null || (failures > 0 && Validity.isPostdated(certificate.validAfter(), now()))) {
            return null;
        }
        return now().isBefore(certificate.validBefore()) ? certificate : null;
    }

    private static String issuerOf(IndexedCARoots roots) {
        CARoot active = roots.active();
        return active == null ? "" : roots.trustDomain() + "/" + active.id() + "/" + active.signingKeyId();
    }

    private Instant now() {
        return Instant.ofEpochMilli(context.clock().wallMillis());
    }
}
