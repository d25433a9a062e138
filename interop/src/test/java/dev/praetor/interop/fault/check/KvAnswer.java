package dev.praetor.interop.fault.check;

import java.util.Map;
import java.util.Optional;

/** A server's response to a {@link KvCall}. */
public sealed interface KvAnswer {

    /** A put or an unconditional delete succeeded. */
    record Done() implements KvAnswer {}

    /** Whether a conditional write succeeded. */
    record Swapped(boolean done) implements KvAnswer {}

    /** The entry for a key, or empty if the key is absent. */
    record Found(Optional<KvEntry> entry) implements KvAnswer {}

    /** All entries in a group. */
    record Listed(Map<String, KvEntry> entries) implements KvAnswer {}

    /** A transaction committed. Holds the entries it read or wrote, by key, excluding deleted keys. */
    record Committed(Map<String, KvEntry> entries) implements KvAnswer {}

    /** A transaction was rolled back. */
    record RolledBack() implements KvAnswer {}
}
