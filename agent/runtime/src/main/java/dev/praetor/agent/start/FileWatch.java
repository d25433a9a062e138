package dev.praetor.agent.start;

import java.util.function.Supplier;

/**
 * Detects file changes by polling, which works on every file system. A change is reported once two polls agree, so
 * files that are still being written are ignored. Not thread-safe.
 */
public final class FileWatch {

    private final Supplier<FileFingerprints> fingerprints;
    private FileFingerprints known;
    private FileFingerprints last;

    /** Records the initial state of the files. */
    public FileWatch(Supplier<FileFingerprints> fingerprints) {
        this.fingerprints = fingerprints;
        this.known = fingerprints.get();
        this.last = known;
    }

    /** Polls the files and returns whether there is a new, settled change. */
    public boolean changed() {
        FileFingerprints now = fingerprints.get();
        boolean settled = now.equals(last);
        last = now;
        if (!settled || now.equals(known)) {
            return false;
        }
        known = now;
        return true;
    }
}
