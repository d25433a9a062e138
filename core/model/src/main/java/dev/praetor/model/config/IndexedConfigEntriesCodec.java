package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntryCodec;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.NestedCodec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Encodes a list of entries. The count and kind precede the struct (wire-rpc.md section 5.1). In a list of all kinds,
 * each entry carries its own kind; Consul's client agents cannot read such a list, even from a Consul server.
 */
public final class IndexedConfigEntriesCodec {

    public static final Codec<IndexedConfigEntries> INSTANCE = new NestedCodec<>(
            new IndexedConfigEntries("", List.of(), QueryMetaCodec.ZERO),
            "structs.IndexedConfigEntries",
            (response, out) -> EntryResponseCodecs.writeJson(response.entries(), response.meta(), out),
            IndexedConfigEntriesCodec::write,
            IndexedConfigEntriesCodec::read);

    private static final Codec<ConfigEntry> WITH_KIND = new NestedCodec<>(
            MeshConfigEntryCodec.ZERO,
            "structs.ConfigEntry",
            AnyEntryCodec.INSTANCE::writeJson,
            AnyEntryCodec.INSTANCE::writeMsgpack,
            AnyEntryCodec.INSTANCE::readMsgpack);

    private static final List<String> NAMES = List.of(
            "Backend",
            "ConsistencyLevel",
            "Entries",
            "Index",
            "Kind",
            "KnownLeader",
            "LastContact",
            "NotModified",
            "Past",
            "ResultsFilteredByACLs");
    private static final MsgpackFields FIELDS = new MsgpackFields(NAMES, List.of(4, 2, 3, 6, 5, 1, 7, 0, 9, 8));

    private IndexedConfigEntriesCodec() {}

    private static void write(IndexedConfigEntries response, MsgpackWriter out) {
        QueryMeta meta = response.meta();
        out.int64(response.entries().size());
        out.string(response.kind());
        out.mapHeader(NAMES.size() - (meta.past() == null ? 1 : 0));
        out.key("Backend");
        out.int64(meta.backend());
        out.key("ConsistencyLevel");
        out.string(meta.consistencyLevel());
        out.key("Entries");
        out.list(response.entries(), element(response.kind()));
        out.key("Index");
        out.uint64(meta.index());
        out.key("Kind");
        out.string(response.kind());
        out.key("KnownLeader");
        out.bool(meta.knownLeader());
        out.key("LastContact");
        out.duration(meta.lastContact());
        out.key("NotModified");
        out.bool(meta.notModified());
        if (meta.past() != null) {
            out.key("Past");
            out.bool(meta.past());
        }
        out.key("ResultsFilteredByACLs");
        out.bool(meta.resultsFilteredByAcls());
    }

    private static IndexedConfigEntries read(MsgpackReader in) {
        in.int32();
        String kind = in.string();
        List<ConfigEntry> entries = List.of();
        int backend = 0;
        String consistencyLevel = "";
        long index = 0;
        boolean knownLeader = false;
        Duration lastContact = Duration.ZERO;
        boolean notModified = false;
        boolean filtered = false;
        Boolean past = null;
        if (!in.beginStruct(FIELDS)) {
            return INSTANCE.zero();
        }
        for (int next = in.nextField(); next >= 0; next = in.nextField()) {
            switch (next) {
                case 0 -> backend = in.int32();
                case 1 -> consistencyLevel = in.string();
                case 2 -> entries = Objects.requireNonNullElse(in.list(element(kind)), List.of());
                case 3 -> index = in.uint64();
                case 4 -> in.string();
                case 5 -> knownLeader = in.bool();
                case 6 -> lastContact = in.duration();
                case 7 -> notModified = in.bool();
                case 8 -> past = in.boolPointer();
                default -> filtered = in.bool();
            }
        }
        QueryMeta meta = new QueryMeta(
                index, lastContact, knownLeader, consistencyLevel, notModified, backend, filtered, past, null);
        return new IndexedConfigEntries(kind, entries, meta);
    }

    private static Codec<ConfigEntry> element(String kind) {
        return kind.isEmpty() ? WITH_KIND : AnyEntryCodec.body(AnyEntryCodec.kind(kind));
    }
}
