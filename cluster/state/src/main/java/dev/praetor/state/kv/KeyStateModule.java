package dev.praetor.state.kv;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The tables and commands of the KV store. */
public final class KeyStateModule {

    /**
     * Writes keys. Returns a {@link Boolean} for {@code cas}, {@code delete-cas}, {@code lock} and {@code unlock},
     * otherwise nothing.
     */
    public static final CommandType KVS = CommandType.of(
            "KVS",
            2,
            ClusterVersion.BASELINE,
            KVSRequestCodec.INSTANCE,
            new ApplyKeyCommand(),
            "fsm.kvs",
            KVSRequest::op);

    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.exported(KeyTables.KEYS, RecordType.KVS).withIndexRow(),
                    TableDescriptor.exported(KeyTables.TOMBSTONES, new TombstoneRecords())
                            .withIndexRow(),
                    TableDescriptor.internal(ReapedPrefixes.TABLE)),
            List.of(KVS, KeyTtlCommands.SET_EXPIRING_KEY, KeyTtlCommands.EXPIRE_KEYS));

    private KeyStateModule() {}
}
