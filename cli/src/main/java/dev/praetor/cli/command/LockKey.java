package dev.praetor.cli.command;

import dev.praetor.cli.format.Fields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells the key of a single-holder lock from other data, which acquiring it would overwrite. */
public final class LockKey {

    /** The flags with which Consul's clients mark a lock. */
    public static final String FLAGS = "3304740253564472344";

    private LockKey() {}

    /**
     * Returns whether a KV entry is a lock. A manual release clears the flags, and some clients set none, so
     * an empty key that a session has acquired is a lock too.
     */
    public static boolean matches(Map<String, @Nullable Object> entry) {
        String flags = Fields.number(entry, "Flags");
        return flags.equals(FLAGS)
                || (flags.equals("0")
                        && Fields.text(entry, "Value").isEmpty()
                        && !Fields.number(entry, "LockIndex").equals("0"));
    }
}
