package dev.praetor.state.peering;

import dev.praetor.base.Bytes;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.model.catalog.Locality;
import dev.praetor.model.catalog.LocalityCodec;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringSecrets;
import dev.praetor.model.peering.RemoteInfo;
import dev.praetor.model.peering.StreamStatusCodec;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.lang.annotation.Target;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** A peering table's snapshot records, which are protobuf messages inside msgpack strings (wire-rpc.md section 8.2). */
record PeeringRecords<R>(
        Table<R> table, RecordType type, Function<R, MessageWriter> encoder, Function<ProtoFields, R> decoder)
        implements RecordFormat {

    static final PeeringRecords<Peering> PEERINGS = new PeeringRecords<Peering>(
            PeeringTables.PEERINGS, RecordType.PEERING, PeeringRecords::encodePeering, PeeringRecords::decodePeering);

    static final PeeringRecords<TrustBundle> BUNDLES = new PeeringRecords<TrustBundle>(
            PeeringTables.BUNDLES,
            RecordType.PEERING_TRUST_BUNDLE,
            bundle -> new MessageWriter()
                    .string(1, bundle.trustDomain())
                    .string(2, bundle.peerName())
                    .strings(4, bundle.rootPems())
                    .string(5, bundle.exportedPartition())
                    .number(6, bundle.createIndex())
                    .number(7, bundle.modifyIndex()),
            in -> new TrustBundle(in.string(1), in.string(2), in.strings(4), in.string(5), in.number(6), in.number(7)));

    static final PeeringRecords<PeeringSecrets> SECRETS = new PeeringRecords<PeeringSecrets>(
            PeeringTables.SECRETS,
            RecordType.PEERING_SECRET,
            secrets -> new MessageWriter()
                    .string(1, secrets.peeringId())
                    .message(2, new MessageWriter().string(1, secrets.establishment()))
                    .message(3, new MessageWriter().string(1, secrets.active()).string(2, secrets.pending())),
            in -> new PeeringSecrets(
                    in.string(1),
                    in.message(2).string(1),
                    in.message(3).string(1),
                    in.message(3).string(2)));

    @Override
    public void write(StateReader state, Sink sink) {
        for (R row : state.table(table).rows().prefix(new byte[0]).toList()) {
            sink.add(out -> out.rawString(Bytes.wrap(encoder.apply(row).toByteArray())));
        }
    }

    @Override
    public boolean load(MsgpackReader in, Target target) {
        R row = decoder.apply(new ProtoFields(in.rawString().array()));
        target.observe(table.indexOf(row));
        target.tables().put(table, row);
        return true;
    }

    private static MessageWriter encodePeering(Peering peering) {
        MessageWriter out = new MessageWriter().string(1, peering.id()).string(2, peering.name());
        Instant deletedAt = peering.deletedAt();
        if (deletedAt != null) {
            out.message(
                    4, new MessageWriter().number(1, deletedAt.getEpochSecond()).number(2, deletedAt.getNano()));
        }
        if (peering.meta() != null) {
            new TreeMap<>(peering.meta())
                    .forEach((key, value) ->
                            out.message(5, new MessageWriter().string(1, key).string(2, value)));
        }
        RemoteInfo remote = peering.remote();
        Locality locality = Objects.requireNonNullElse(remote.locality(), LocalityCodec.ZERO);
        return out.number(6, Math.max(0, Peering.STATES.indexOf(peering.state())))
                .string(7, peering.peerId())
                .strings(8, peering.peerCaPems())
                .string(9, peering.peerServerName())
                .strings(10, peering.peerServerAddresses())
                .number(11, peering.createIndex())
                .number(12, peering.modifyIndex())
                .message(
                        17,
                        new MessageWriter()
                                .string(1, remote.partition())
                                .string(2, remote.datacenter())
                                .message(
                                        3,
                                        new MessageWriter()
                                                .string(1, locality.region())
                                                .string(2, locality.zone())))
                .strings(18, peering.manualServerAddresses());
    }

    private static Peering decodePeering(ProtoFields in) {
        Map<String, String> meta = new TreeMap<>();
        in.messages(5).forEach(entry -> meta.put(entry.string(1), entry.string(2)));
        long deletedAt = Math.min(in.message(4).number(1), Integer.MAX_VALUE * 100L);
        long deletedAtNanos = Math.clamp(in.message(4).number(2), 0L, 999_999_999L);
        ProtoFields remote = in.message(17);
        Locality locality =
                new Locality(remote.message(3).string(1), remote.message(3).string(2));
        return new Peering(
                in.string(1),
                in.string(2),
                deletedAt <= 0 ? null : Instant.ofEpochSecond(deletedAt, deletedAtNanos),
                meta.isEmpty() ? null : Collections.unmodifiableMap(meta),
                Peering.stateName(in.number(6)),
                in.string(7),
                in.strings(8),
                in.string(9),
                in.strings(10),
                in.strings(18),
                StreamStatusCodec.ZERO,
                in.number(11),
                in.number(12),
                new RemoteInfo(
                        remote.string(1), remote.string(2), locality.equals(LocalityCodec.ZERO) ? null : locality));
    }
}
