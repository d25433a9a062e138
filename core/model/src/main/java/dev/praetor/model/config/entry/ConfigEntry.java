package dev.praetor.model.config.entry;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A config entry: settings for a service, a gateway or the whole mesh, identified by kind and name. */
public interface ConfigEntry {

    /** Returns one of the kinds in {@code EntryKind}. */
    String kind();

    /** Returns the name, which is fixed for singleton kinds. */
    String name();

    /** Returns the user-defined metadata. */
    @Nullable
    Map<String, String> meta();

    /** Returns a hash of the content, excluding the indexes, or 0 if it has not been computed. */
    @Unsigned
    long hash();

    RaftIndex raftIndex();

    /** Returns a copy with the server-assigned hash and indexes. */
    ConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex);
}
