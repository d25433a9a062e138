package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.NestedCodec;
import java.util.ArrayList;
import java.util.List;

/** Codecs for responses that contain config entries (wire-rpc.md section 5.1). */
public final class EntryResponseCodecs {

    /** One entry, or none. */
    public static final Codec<ConfigEntryResponse> ONE = new NestedCodec<>(
            new ConfigEntryResponse(null, QueryMetaCodec.ZERO),
            "structs.ConfigEntryResponse",
            (response, out) ->
                    writeJson(response.entry() == null ? List.of() : List.of(response.entry()), response.meta(), out),
            (response, out) -> {
                AnyEntryCodec.writeOrNone(response.entry(), out);
                out.value(response.meta(), QueryMetaCodec.INSTANCE);
            },
            in -> new ConfigEntryResponse(AnyEntryCodec.readOrNone(in), QueryMetaCodec.INSTANCE.readMsgpack(in)));

    /** The entries of several kinds. */
    public static final Codec<IndexedGenericConfigEntries> SEVERAL_KINDS = new NestedCodec<>(
            new IndexedGenericConfigEntries(List.of(), QueryMetaCodec.ZERO),
            "structs.IndexedGenericConfigEntries",
            (response, out) -> writeJson(response.entries(), response.meta(), out),
            (response, out) -> {
                out.int64(response.entries().size());
                response.entries().forEach(entry -> AnyEntryCodec.INSTANCE.writeMsgpack(entry, out));
                out.value(response.meta(), QueryMetaCodec.INSTANCE);
            },
            in -> {
                List<ConfigEntry> entries = new ArrayList<>();
                for (int remaining = in.int32(); remaining > 0; remaining--) {
                    entries.add(AnyEntryCodec.INSTANCE.readMsgpack(in));
                }
                return new IndexedGenericConfigEntries(List.copyOf(entries), QueryMetaCodec.INSTANCE.readMsgpack(in));
            });

    private EntryResponseCodecs() {}

    static void writeJson(List<ConfigEntry> entries, QueryMeta meta, JsonWriter out) {
        out.beginObject();
        out.key("Entries");
        out.list(entries, AnyEntryCodec.INSTANCE);
        out.key("Meta");
        out.value(meta, QueryMetaCodec.INSTANCE);
        out.endObject();
    }
}
