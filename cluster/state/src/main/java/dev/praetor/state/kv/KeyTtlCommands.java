package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.ExpireKeys;
import dev.praetor.model.kv.ExpireKeysCodec;
import dev.praetor.model.kv.SetExpiringKey;
import dev.praetor.model.kv.SetExpiringKeyCodec;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The log commands of keys with a TTL. */
public final class KeyTtlCommands {

    /** Writes a key and its deadline. Returns false if the check-and-set failed, otherwise true. */
    public static final CommandType SET_EXPIRING_KEY = CommandType.of(
            "SET_EXPIRING_KEY",
            121,
            ClusterVersion.V4,
            SetExpiringKeyCodec.INSTANCE,
            KeyTtlCommands::set,
            "fsm.kvs_ttl");

    /** Deletes expired keys. Returns nothing. */
    public static final CommandType EXPIRE_KEYS = CommandType.of(
            "EXPIRE_KEYS", 122, ClusterVersion.V4, ExpireKeysCodec.INSTANCE, KeyTtlCommands::expire, "fsm.kvs_expire");

    private KeyTtlCommands() {}

    private static Object set(SetExpiringKey command, Transaction transaction) {
        KeyStore store = new KeyStore(transaction);
        DirEntry entry = command.dirEnt();
        if (!command.cas()) {
            store.set(entry);
        } else if (!store.compareAndSet(entry)) {
            return false;
        }
        @Unsigned
        long version =
                Objects.requireNonNull(store.get(entry.key())).raftIndex().modifyIndex();
        Deadlines.put(transaction, new Deadline(entry.key(), command.deadline(), version));
        return true;
    }

    private static @Nullable Object expire(ExpireKeys command, Transaction transaction) {
        KeyStore store = new KeyStore(transaction);
        for (Bytes key : Objects.requireNonNullElse(command.keys(), List.<Bytes>of())) {
            Deadline deadline = Deadlines.get(transaction, key);
            if (deadline != null && deadline.millis() <= command.now()) {
                Deadlines.remove(transaction, key);
                DirEntry entry = store.get(key);
                if (entry != null && deadline.appliesTo(entry)) {
                    store.delete(key);
                }
            }
        }
        return null;
    }
}
