package dev.praetor.cli.command.mirror;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.command.kv.KeyFiles;
import dev.praetor.cli.command.kv.StoredKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Checks a version, switches to it and reloads the program, or returns to the good version. Not thread-safe. */
final class Installer {

    enum Status {
        APPLIED,
        /** The files are in place, but the reload failed, and there is no other version to return to. */
        NOT_RELOADED,
        REJECTED,
        /** The files could not be written, so the same keys may succeed later. */
        FAILED
    }

    record Result(Status status, String reason) {

        static final Result APPLIED = new Result(Status.APPLIED, "");

        boolean isInPlace() {
            return status == Status.APPLIED || status == Status.NOT_RELOADED;
        }

        boolean isFinal() {
            return status == Status.APPLIED || status == Status.REJECTED;
        }
    }

    private final Versions versions;
    private final Hook check;
    private final Hook reload;
    private final MirrorLog log;

    private String lastOffer = "";
    private Result lastResult = Result.APPLIED;
    private boolean restoreFailed;

    Installer(Versions versions, Hook check, Hook reload, MirrorLog log) {
        this.versions = versions;
        this.check = check;
        this.reload = reload;
        this.log = log;
    }

    /**
     * Installs the keys, unless the previous call has already decided on them.
     *
     * @param candidate the candidate's ID, or empty for the stored version
     */
    Result offer(StoredKeys keys, String candidate, Hook.Guard guard) throws InterruptedException {
        String offer = candidate + " " + keys.isIncomplete() + " " + Fingerprint.ofContent(keys);
        if (!offer.equals(lastOffer) || !lastResult.isFinal()) {
            lastResult = tryInstall(keys, !candidate.isEmpty(), guard);
            lastOffer = offer;
            logResult(keys, candidate);
        }
        restoreFailed = lastResult.isInPlace() ? lastResult.status() == Status.NOT_RELOADED : !tryRestore();
        return lastResult;
    }

    /** Returns to the good version, and reloads the program if it may be running another one. */
    void restore() throws InterruptedException {
        if (lastResult.isInPlace()) {
            lastOffer = "";
        }
        restoreFailed = !tryRestore();
    }

    /** Whether the program should be on the good version, but may not be. */
    boolean needsRestore() {
        return restoreFailed;
    }

    void deleteOldVersions() {
        try {
            versions.deleteUnused();
        } catch (IOException e) {
            log.error("Cannot delete an old version: " + FileErrors.reason(e));
        }
    }

    private Result tryInstall(StoredKeys keys, boolean isCandidate, Hook.Guard guard) throws InterruptedException {
        try {
            requireUsable(keys, isCandidate);
            return install(keys, isCandidate, guard);
        } catch (RejectedException e) {
            return new Result(Status.REJECTED, e.reason());
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // On a full disk, the return to the good version may need this space.
            deleteOldVersions();
            return new Result(Status.FAILED, "cannot write the files: " + FileErrors.reason(e));
        }
    }

    private void requireUsable(StoredKeys keys, boolean isCandidate) throws RejectedException {
        String prefix = GoQuote.quote(keys.prefix());
        if (keys.isIncomplete()) {
            throw new RejectedException(
                    "ACLs hide keys under " + prefix + ". Use a token with key:read on all of them.");
        }
        if (keys.entries().keySet().stream().allMatch(KeyFiles::isFolder)) {
            throw new RejectedException("there are no keys under " + prefix);
        }
        if (isCandidate && !versions.hasGood()) {
            throw new RejectedException("there is no stored version to return to. Sync the first one without -canary.");
        }
    }

    private Result install(StoredKeys keys, boolean isCandidate, Hook.Guard guard)
            throws IOException, RejectedException, InterruptedException {
        Path version = versions.find(keys);
        if (version == null) {
            version = versions.stage(keys);
            check.run(Map.of("PRAETOR_STAGED", version.toString()), guard);
        }
        if (!versions.hasGood()) {
            versions.markGood(version);
        }
        try {
            activate(version, guard);
        } catch (RejectedException e) {
            return new Result(version.equals(versions.good()) ? Status.NOT_RELOADED : Status.REJECTED, e.reason());
        }
        if (!isCandidate) {
            versions.markGood(version);
        }
        return Result.APPLIED;
    }

    private boolean tryRestore() throws InterruptedException {
        try {
            Path good = versions.good();
            if (good != null) {
                if (!good.equals(versions.current())) {
                    log.info("Returning to the last good version");
                }
                activate(good, Hook.Guard.NONE);
            }
            return true;
        } catch (IOException e) {
            log.error("Cannot return to the last good version: " + FileErrors.reason(e));
        } catch (RejectedException e) {
            log.error("The last good version is in place, but " + e.reason());
        }
        return false;
    }

    /** A run without {@code -reload}, as in a boot script, leaves the reload to the next run that has the flag. */
    private void activate(Path version, Hook.Guard guard) throws IOException, RejectedException, InterruptedException {
        versions.switchTo(version);
        if (reload.isSet() && versions.needsReload()) {
            reload.run(Map.of(), guard);
            versions.markReloaded();
        }
    }

    private void logResult(StoredKeys keys, String candidate) {
        String version =
                candidate.isEmpty() ? "index " + Long.toUnsignedString(keys.index()) : "candidate " + candidate;
        switch (lastResult.status()) {
            case APPLIED ->
                log.info("Applied " + version + " ("
                        + KeyFiles.count(keys.entries().size(), "key") + ")");
            case NOT_RELOADED -> log.error("The files of " + version + " are in place, but " + lastResult.reason());
            case REJECTED, FAILED -> log.error("Rejected " + version + ": " + lastResult.reason());
        }
    }
}
