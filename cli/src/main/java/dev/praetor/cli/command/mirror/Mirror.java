package dev.praetor.cli.command.mirror;

import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.kv.FixedReasons;
import dev.praetor.cli.command.mirror.MirrorClient.Read;
import dev.praetor.cli.command.mirror.MirrorClient.Revision;
import dev.praetor.model.candidate.Candidate;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys, installs them and reports. Each response repeats the report and any step that has failed, so a retry
 * needs no timer, only a shorter wait in the next query. Used by one thread at a time.
 */
final class Mirror {

    /** The wait of a query after a failed step. The maximum is also the usual wait. */
    private static final Backoff WAIT = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1));

    /** A stopped program cannot be a canary, so the mirror must notice its start soon. */
    private static final Backoff WAIT_FOR_PROGRAM = new Backoff(WAIT.first(), Duration.ofSeconds(5));

    private static final Backoff RECONNECT = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));

    /** Longer than the servers block a canary's query, because slow commands may have used up the allowed silence. */
    private static final Duration MIN_CANARY_TIMEOUT = Duration.ofSeconds(5);

    private static final long SMALL_HEAP_BYTES = 32 << 20;

    private final MirrorClient client;
    private final Installer installer;
    private final MirrorLog log;
    private final QueryPacing pacing = new QueryPacing(RECONNECT);

    private @Nullable Revision liveCandidate;
    private boolean justRestored;
    private long respondedNanos;
    private long attemptedNanos;
    private long failedRounds;
    private long lastIndex;
    private Duration wait = WAIT.max();
    private String readError = "";
    private String reportError = "";
    private @Nullable String recordedError;
    private boolean warnedOfFiltering;

    Mirror(MirrorClient client, Installer installer, MirrorLog log) {
        this.client = client;
        this.installer = installer;
        this.log = log;
    }

    /** Installs the stored version, and returns whether its files are in place. */
    boolean once() throws InterruptedException {
        restore(FixedReasons.RESTARTED);
        try {
            return apply(client.readStored()).isInPlace();
        } catch (ClientException e) {
            logReadError(e);
            return false;
        }
    }

    /** Follows the keys until the thread is interrupted. */
    void follow() throws InterruptedException {
        installer.awaitProgramBeforeRetry();
        restore(FixedReasons.RESTARTED);
        while (true) {
            try {
                Thread.sleep(poll());
                releaseMemory();
            } catch (ClientException e) {
                logReadError(e);
                Thread.sleep(afterFailedRead());
            }
        }
    }

    /** Returns to the good version. A canary also rejects its candidate, because its health no longer tests that. */
    void restore(String reason) throws InterruptedException {
        installer.restore();
        attemptedNanos = System.nanoTime();
        justRestored = true;
        if (liveCandidate != null) {
            report(liveCandidate, Result.rejected(reason));
            liveCandidate = null;
        }
        installer.deleteOldVersions();
    }

    /** Withdraws the report, so that no job waits for this instance or chooses it as a canary. */
    void withdraw() {
        try {
            client.withdraw();
        } catch (ClientException e) {
            if (e.status() != 404) {
                log.error("Cannot withdraw the report of " + client.subject().serviceId() + ": " + e.getMessage());
            }
        }
    }

    /** A large response outlives young collections, and the JVM would grow its heap to hold many dead ones. */
    private void releaseMemory() {
        if (log.terminal().isProcess() && Runtime.getRuntime().totalMemory() > SMALL_HEAP_BYTES) {
            System.gc();
        }
    }

    /** Handles one response, and returns the delay before the next query. */
    private Duration poll() throws ClientException, InterruptedException {
        Duration timeout = liveCandidate == null
                ? wait.plus(MirrorClient.READ_TIMEOUT)
                : Duration.ofNanos(Math.max(silenceLeftNanos(), MIN_CANARY_TIMEOUT.toNanos()));
        long started = System.nanoTime();
        Read read = client.await(pacing.index(), wait, timeout);
        respondedNanos = System.nanoTime();
        if (!readError.isEmpty()) {
            log.info("The keys can be read again");
            readError = "";
        }
        if (justRestored && !read.revision().candidate().isEmpty()) {
            // This provides a version to return to, and its report ends a candidate whose trial was interrupted.
            apply(client.readStored());
            pacing.reset();
            return Duration.ZERO;
        }
        apply(read);
        return pacing.responded(read.revision().index(), Duration.ofNanos(respondedNanos - started), Duration.ZERO);
    }

    private Result apply(Read read) throws InterruptedException {
        if (read.keys().filtering() == AclFiltering.POSSIBLE && !warnedOfFiltering) {
            warnedOfFiltering = AclFiltering.POSSIBLE.report(AclFiltering.Listing.KEYS, log.terminal());
        }
        Revision revision = read.revision();
        Hook.Guard guard = revision.candidate().isEmpty() ? Hook.Guard.NONE : () -> requireActive(revision.candidate());
        Result result = installer.offer(read.keys(), revision.candidate(), guard);
        liveCandidate = result.isApplied() && !revision.candidate().isEmpty() ? revision : null;
        justRestored = false;
        report(revision, result);
        installer.deleteOldVersions();
        planRetry(revision, result);
        return result;
    }

    private void planRetry(Revision revision, Result result) {
        if (result.isApplied() && reportError.isEmpty()) {
            failedRounds = 0;
            wait = WAIT.max();
        } else {
            failedRounds = revision.index() == lastIndex ? failedRounds + 1 : 1;
            wait = (result.equals(Result.NOT_RUNNING) ? WAIT_FOR_PROGRAM : WAIT).exact(failedRounds);
        }
        lastIndex = revision.index();
        attemptedNanos = System.nanoTime();
    }

    /** Otherwise a hanging reload would keep an ended candidate live, and a slow check would switch to one. */
    private void requireActive(String candidate) throws RejectedException {
        try {
            Read read = client.await(0, Duration.ZERO, MIN_CANARY_TIMEOUT);
            if (!read.revision().candidate().equals(candidate)) {
                throw new RejectedException(FixedReasons.CANDIDATE_ENDED);
            }
            respondedNanos = System.nanoTime();
        } catch (ClientException e) {
            if (silenceLeftNanos() == 0) {
                throw new RejectedException(FixedReasons.CUT_OFF);
            }
        }
    }

    /** Returns the delay before the next query. */
    private Duration afterFailedRead() throws InterruptedException {
        // Reads are repeated much sooner than a reload should be.
        boolean isRetryDue =
                System.nanoTime() - attemptedNanos >= WAIT.exact(failedRounds).toNanos();
        if ((liveCandidate != null && silenceLeftNanos() == 0) || (installer.needsRestore() && isRetryDue)) {
            restore(FixedReasons.CUT_OFF);
            failedRounds++;
        }
        Duration delay = pacing.failed(ThreadLocalRandom.current());
        return liveCandidate == null ? delay : Duration.ofNanos(Math.min(delay.toNanos(), silenceLeftNanos()));
    }

    private long silenceLeftNanos() {
        return Math.max(0, Candidate.MAX_SILENCE.toNanos() - (System.nanoTime() - respondedNanos));
    }

    private void report(Revision revision, Result result) throws InterruptedException {
        if (client.subject().serviceId().isEmpty()) {
            return;
        }
        try {
            client.report(revision, result);
            reportError = "";
        } catch (ClientException e) {
            String cause = e.status() == 404
                    ? "the instance is not registered yet, or the agent does not support config reports"
                    : e.getMessage();
            reportError = logIfNew("Cannot report for " + client.subject().serviceId() + ": " + cause, reportError);
        }
        if (!reportError.equals(recordedError)) {
            recordedError = reportError;
            installer.recordReport(reportError);
        }
    }

    private void logReadError(ClientException e) throws InterruptedException {
        readError = logIfNew("Cannot read the keys: " + e.getMessage(), readError);
    }

    private String logIfNew(String error, String previous) throws InterruptedException {
        // An interrupt closes the socket, which is no error.
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!error.equals(previous)) {
            log.error(error);
        }
        return error;
    }
}
