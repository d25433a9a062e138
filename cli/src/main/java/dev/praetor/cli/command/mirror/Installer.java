package dev.praetor.cli.command.mirror;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.command.kv.FixedReasons;
import dev.praetor.cli.command.kv.KeyFiles;
import dev.praetor.cli.command.kv.StoredKeys;
import dev.praetor.cli.command.mirror.Result.Status;
import dev.praetor.model.kv.DirEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks a version, switches to it and reloads the program, or returns to the good version. Not thread-safe. */
final class Installer {

    /** A version that consecutive responses have offered, and what became of it. */
    private static final class Offer {
        final String id;
        final boolean isCandidate;
        Result result = Result.rejected("");
        boolean isDecided;
        int failedReloads;
        /** False if a command removes files, which must not cause a repair after every response. */
        boolean hadAllFiles;

        Offer(String id, boolean isCandidate) {
            this.id = id;
            this.isCandidate = isCandidate;
        }
    }

    /** The changed keys that the last successful check has not read. They outlast the offer of a candidate that is stored. */
    private record Unread(Path version, List<String> keys) {}

    private final Versions versions;
    private final Hook check;
    private final Hook reload;
    private final MirrorLog log;

    private Offer offer = new Offer("", false);
    private @Nullable Unread unread;
    /** The outcome of the last attempt to give the program the current version. */
    private Result program = Result.APPLIED;
    /** Each run with {@code -reload} tries a refused version once, because the cause may have been on the machine. */
    private boolean mayRetryRefused;
    /** False with {@code -once}, whose command may restart a program that cannot run the good version anymore. */
    private boolean awaitsProgram;

    Installer(Versions versions, Hook check, Hook reload, MirrorLog log) {
        this.versions = versions;
        this.check = check;
        this.reload = reload;
        this.log = log;
        mayRetryRefused = reload.isSet();
    }

    /** Delays the retry of a refused version until a reload succeeds, so that a program cannot start on its files. */
    void awaitProgramBeforeRetry() {
        awaitsProgram = true;
        try {
            if (versions.hasRefusal()) {
                versions.requireReload();
            }
        } catch (IOException e) {
            mayRetryRefused = false;
        }
    }

    /**
     * Installs the keys. If the previous call had the same ones, repeats only the steps that are still needed.
     *
     * @param candidate the candidate's ID, or empty for the stored version
     */
    Result offer(StoredKeys keys, String candidate, Hook.Guard guard) throws InterruptedException {
        String id = candidate + " " + keys.isIncomplete() + " " + Fingerprint.ofContent(keys);
        if (!id.equals(offer.id)) {
            offer = new Offer(id, !candidate.isEmpty());
        }
        Result result = tryAdvance(keys, guard);
        if (!result.equals(offer.result)) {
            logResult(result, keys, candidate);
        }
        offer.result = result;
        return result;
    }

    /** Returns to the good version, and reloads the program if it may be running another one. */
    void restore() throws InterruptedException {
        if (offer.result.isInPlace()) {
            offer = new Offer("", false);
        }
        returnToGood();
    }

    /** Whether the program should be on the good version, but may not be. */
    boolean needsRestore() {
        return !program.isApplied();
    }

    void deleteOldVersions() {
        try {
            versions.deleteUnused();
        } catch (IOException e) {
            log.error("Cannot delete an old version: " + FileErrors.reason(e));
        }
    }

    /** Leaves the outcome of a report for the {@code setup} script, which waits for the first one. */
    void recordReport(String error) {
        try {
            versions.recordReport(error);
        } catch (IOException e) {
            log.error("Cannot record the outcome of the report: " + FileErrors.reason(e));
        }
    }

    private Result tryAdvance(StoredKeys keys, Hook.Guard guard) throws InterruptedException {
        String reason;
        try {
            versions.reopenIfDeleted();
            return advance(keys, guard);
        } catch (RejectedException e) {
            reason = e.reason();
            // The rejection ends the trial, so nobody would observe a later success.
            offer.isDecided |= offer.isCandidate;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // On a full disk, the return to the good version may need this space.
            deleteOldVersions();
            reason = FixedReasons.CANNOT_WRITE + FileErrors.reason(e);
        }
        returnToGood();
        return Result.rejected(reason);
    }

    private Result advance(StoredKeys keys, Hook.Guard guard)
            throws IOException, RejectedException, InterruptedException {
        if (offer.isDecided || (offer.failedReloads > 0 && versions.needsReload())) {
            returnToGood();
            return offer.result;
        }
        Path version = versions.current();
        boolean wasInPlace = offer.result.isInPlace();
        if (wasInPlace && version != null && (!offer.hadAllFiles || versions.hasAllFiles(keys))) {
            return install(version, keys, guard);
        }
        if (wasInPlace) {
            log.error("Files are missing. Writing them again");
        }
        requireUsable(keys);
        version = versions.find(keys);
        if (version == null) {
            version = versions.stage(keys);
            Notes notes = new Notes(version, keys.entries());
            check.check(notes, guard);
            Path good = versions.good();
            unread = good == null ? null : new Unread(version, notes.unreadChanges(keys.prefix(), good));
        }
        if (!offer.isCandidate && (wasInPlace || !versions.hasGood())) {
            versions.replaceGood(version);
        }
        Result result = install(version, keys, guard);
        offer.hadAllFiles = result.isInPlace() && versions.hasAllFiles(keys);
        return result;
    }

    private void requireUsable(StoredKeys keys) throws IOException, RejectedException {
        String prefix = GoQuote.quote(keys.prefix());
        if (keys.isIncomplete()) {
            throw new RejectedException(FixedReasons.HIDDEN_KEYS + prefix + FixedReasons.HIDDEN_KEYS_ADVICE);
        }
        if (keys.entries().keySet().stream().allMatch(KeyFiles::isFolder)) {
            throw new RejectedException(FixedReasons.NO_KEYS + prefix);
        }
        if (offer.isCandidate && !versions.hasGood()) {
            throw new RejectedException(FixedReasons.NO_STORED_VERSION);
        }
        String refusal = versions.refusal(offer.id);
        if (refusal != null && (!mayRetryRefused || (awaitsProgram && versions.needsReload()))) {
            throw new RejectedException(refusal);
        }
    }

    private Result install(Path version, StoredKeys keys, Hook.Guard guard)
            throws IOException, RejectedException, InterruptedException {
        activate(version, keys.entries(), guard);
        Result result =
                program.isApplied() && unread != null && unread.version().equals(version)
                        ? Result.applied(unread.keys())
                        : program;
        if (offer.isCandidate) {
            if (result.isApplied()) {
                return result;
            }
            offer.isDecided = true;
            returnToGood();
            return result.status() == Status.NOT_RUNNING ? result : Result.rejected(result.reason());
        }
        if (result.status() == Status.NOT_RELOADED) {
            return version.equals(versions.good()) && !versions.revertGood() ? result : undo(result.reason());
        }
        String refusal = versions.refusal(offer.id);
        if (refusal != null && result.status() == Status.NOT_RUNNING) {
            throw new RejectedException(refusal);
        }
        versions.markGood(version);
        versions.clearRefusal();
        offer.failedReloads = 0;
        return result;
    }

    /**
     * Undoes a stored version whose reload failed. If the good version's reload fails too, the program may just be
     * stopped, so the version gets a second attempt once the program is back. It gets no third, because it may be what
     * stops the program.
     */
    private Result undo(String reason) throws IOException, InterruptedException {
        offer.failedReloads++;
        mayRetryRefused = false;
        returnToGood();
        if (program.status() != Status.NOT_RELOADED || offer.failedReloads > 1) {
            offer.isDecided = true;
            versions.refuse(offer.id, reason);
        }
        return Result.rejected(reason);
    }

    private void returnToGood() throws InterruptedException {
        try {
            versions.reopenIfDeleted();
            do {
                Path good = versions.good();
                if (good == null) {
                    return;
                }
                if (!good.equals(versions.current())) {
                    log.info("Returning to the last good version");
                }
                activate(good, Map.of(), Hook.Guard.NONE);
                versions.markGood(good);
            } while (program.status() == Status.NOT_RELOADED && versions.revertGood());
            if (program.status() == Status.NOT_RELOADED) {
                log.error("The last good version is in place, but " + program.reason());
            }
        } catch (IOException e) {
            program = Result.rejected(FileErrors.reason(e));
            log.error("Cannot return to the last good version: " + program.reason());
        }
    }

    /** A run without {@code -reload}, as in a boot script, leaves the reload to the next run that has the flag. */
    private void activate(Path version, Map<String, DirEntry> files, Hook.Guard guard)
            throws IOException, InterruptedException {
        versions.switchTo(version);
        try {
            if (reload.isSet() && versions.needsReload()) {
                Notes notes = new Notes(version, files);
                notes.clear();
                if (!reload.runUnlessStopped(notes, guard)) {
                    program = Result.NOT_RUNNING;
                    return;
                }
                versions.markReloaded();
            }
            program = Result.APPLIED;
        } catch (RejectedException e) {
            program = new Result(Status.NOT_RELOADED, e.reason());
        }
    }

    private void logResult(Result result, StoredKeys keys, String candidate) {
        String version =
                candidate.isEmpty() ? "index " + Long.toUnsignedString(keys.index()) : "candidate " + candidate;
        switch (result.status()) {
            case APPLIED ->
                log.info("Applied " + version + " ("
                        + KeyFiles.count(keys.entries().size(), "key") + ")"
                        + (result.reason().isEmpty() ? "" : "; " + result.reason()));
            case NOT_RUNNING ->
                log.info((candidate.isEmpty() ? "Installed " : "Checked ") + version + ", but " + result.reason());
            case NOT_RELOADED -> log.error("The files of " + version + " are in place, but " + result.reason());
            case REJECTED -> log.error("Rejected " + version + ": " + result.reason());
        }
    }
}
