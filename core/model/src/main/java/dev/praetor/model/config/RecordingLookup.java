package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the entries that a computation reads, including those that do not exist. Not thread-safe. */
public final class RecordingLookup implements EntryLookup {

    private final EntryLookup entries;
    private final Set<EntryId> reads = new LinkedHashSet<>();

    public RecordingLookup(EntryLookup entries) {
        this.entries = entries;
    }

    @Override
    public @Nullable ConfigEntry find(String kind, String name) {
        reads.add(new EntryId(kind, name));
        return entries.find(kind, name);
    }

    /** Returns the entries read so far. A change to any other entry cannot affect the computation. */
    public List<EntryId> reads() {
        return List.copyOf(reads);
    }
}
