package dev.praetor.migration.replay;

import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.migration.ReplayedWrite;
import dev.praetor.server.module.ProxySettingsValidator;
import java.util.ArrayList;
import java.util.List;

/** Translates the next entries of Consul's log into one command for Praetor's. Pure. */
final class ReplayBatch {
    /** The size at which a batch is closed, measured in Consul's encoding. */
    private static final int MAX_BYTES = 256 << 10;

    /** What Praetor's encoding adds to an entry. */
    private static final int ENTRY_BYTES = 128;

    private ReplayBatch() {}

    /**
     * Returns a request for as many entries as fit. It ends before an entry that cannot be translated, or that does not
     * follow its predecessor. The state machine then rejects the next request for that gap.
     *
     * @param entries not empty
     * @throws UntranslatedException if the first entry cannot be translated
     */
    static ReplayRequest next(long floor, int release, List<LogEntry> entries, ProxySettingsValidator validator)
            throws UntranslatedException {
        long previous = entries.getFirst().index() - 1;
        long last = previous;
        long bytes = 0;
        List<ReplayedWrite> writes = new ArrayList<>();
        for (LogEntry entry : entries) {
            if (bytes >= MAX_BYTES || entry.index() != last + 1) {
                break;
            }
            try {
                ReplayedWrite write = LogTranslator.translate(entry, validator);
                if (write != null) {
                    writes.add(write);
                    bytes += ENTRY_BYTES + entry.data().length();
                }
            } catch (UntranslatedException untranslated) {
                if (last == previous) {
                    throw untranslated;
                }
                break;
            }
            last++;
        }
        return new ReplayRequest(floor, previous, new ReplayPosition(last, release), writes);
    }
}
