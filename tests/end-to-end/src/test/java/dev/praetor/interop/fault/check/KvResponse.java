package dev.praetor.interop.fault.check;

import java.util.Map;
import java.util.Optional;

/** A server's response to a {@link KvCall}. */
public sealed interface KvResponse {

    /** A put or an unconditional delete succeeded. */
    record Done() implements KvResponse {}

    /** Whether a conditional write succeeded. */
    record Swapped(boolean done) implements KvResponse {}

    /** The entry for a key, or empty if the key is absent. */
    record Found(Optional<KvEntry> entry) implements KvResponse {}

    /** All entries in a group. */
    record Listed(Map<String, KvEntry> entries) implements KvResponse {}

    /** A transaction committed. Holds the entries it read or wrote, by key, excluding deleted keys. */
    record Committed(Map<String, KvEntry> entries) implements KvResponse {}

    /** A transaction was rolled back. */
    record RolledBack() implements KvResponse {}
}
