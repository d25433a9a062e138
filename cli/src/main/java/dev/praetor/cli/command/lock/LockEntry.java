package dev.praetor.cli.command.lock;

import dev.praetor.base.go.GoBase64;
import dev.praetor.cli.command.LockKey;
import dev.praetor.cli.format.Fields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A KV entry that belongs to a lock.
 *
 * @param flags an unsigned decimal number
 * @param session the holder, or empty if the key is not locked
 * @param modifyIndex an unsigned decimal number
 * @param isMutex whether the key may be used as a lock with a single holder
 */
record LockEntry(String key, String flags, String session, byte[] value, String modifyIndex, boolean isMutex) {

    static LockEntry of(Map<String, @Nullable Object> fields) {
        return new LockEntry(
                Fields.text(fields, "Key"),
                Fields.number(fields, "Flags"),
                Fields.text(fields, "Session"),
                GoBase64.decode(Fields.text(fields, "Value")).bytes(),
                Fields.number(fields, "ModifyIndex"),
                LockKey.matches(fields));
    }
}
