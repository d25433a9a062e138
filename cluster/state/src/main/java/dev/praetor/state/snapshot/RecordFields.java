package dev.praetor.state.snapshot;

import dev.praetor.model.catalog.CoordinateCodec;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.mesh.VirtualIpRecordCodec;
import dev.praetor.model.operator.SystemMetadataEntryCodec;
import dev.praetor.model.session.SessionCodec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.peering.UnknownPeeringFields;
import dev.praetor.state.schema.RowRecords;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the fields of a snapshot record that Praetor would drop. Pure. */
final class RecordFields {

    /** Fields that Consul's older releases store, and that no supported release reads. */
    private static final Map<RecordType, Set<String>> OBSOLETE =
            Map.of(RecordType.INTENTION, Set.of("DefaultAddr", "DefaultPort"), RecordType.ACL_TOKEN, Set.of("Type"));

    private RecordFields() {}

    /**
     * Decodes a record of any type but a config entry, and passes on the path of each non-empty unknown field.
     *
     * @throws MsgpackException if the record is malformed
     */
    static void findUnknown(RecordType type, byte[] record, Consumer<String> unknown) {
        MsgpackReader in = new MsgpackReader(record, 1, record.length).reportingUnknownFields(path -> {
            if (!OBSOLETE.getOrDefault(type, Set.of()).contains(path)) {
                unknown.accept(path);
            }
        });
        switch (type) {
            case SERVICE_VIRTUAL_IP -> in.nullable(VirtualIpRecordCodec.INSTANCE);
            case REGISTER -> in.nullable(RegisterRequestCodec.INSTANCE);
            case COORDINATES -> in.list(CoordinateCodec.INSTANCE);
            case SESSION -> in.nullable(SessionCodec.INSTANCE);
            case TOMBSTONE -> in.nullable(DirEntryCodec.INSTANCE);
            case INTENTION -> in.nullable(IntentionCodec.INSTANCE);
            case SYSTEM_METADATA -> in.nullable(SystemMetadataEntryCodec.INSTANCE);
            case PEERING, PEERING_TRUST_BUNDLE, PEERING_SECRET ->
                UnknownPeeringFields.find(type, in.rawString().array(), unknown);
            case INDEX, RESOURCE, CHUNKING_STATE -> {
                // These hold no fields that Praetor acts on. The first two are kept verbatim.
            }
            default -> {
                if (!(StateModules.SCHEMA.format(type) instanceof RowRecords<?> rows)) {
                    throw new IllegalArgumentException("no decoder for " + type);
                }
                rows.table().codec().read(in);
            }
        }
    }
}
