package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntryCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.NestedCodec;
import org.jspecify.annotations.Nullable;

/** Encodes config entries of any kind. In msgpack, the kind precedes the entry (wire-rpc.md section 5.1). */
public final class AnyEntryCodec implements Codec<ConfigEntry> {

    public static final AnyEntryCodec INSTANCE = new AnyEntryCodec();

    private AnyEntryCodec() {}

    @Override
    public ConfigEntry zero() {
        return MeshConfigEntryCodec.ZERO;
    }

    @Override
    public String goType() {
        return "structs.ConfigEntry";
    }

    @Override
    public void writeJson(ConfigEntry entry, JsonWriter out) {
        EntryKind.of(entry).codec().writeJson(entry, out);
    }

    @Override
    public ConfigEntry readJson(JsonReader in, ConfigEntry current) {
        return EntryReader.read(in.any());
    }

    @Override
    public void writeMsgpack(ConfigEntry entry, MsgpackWriter out) {
        out.string(entry.kind());
        body(EntryKind.of(entry)).writeMsgpack(entry, out);
    }

    @Override
    public ConfigEntry readMsgpack(MsgpackReader in) {
        return body(kind(in.string())).readMsgpack(in);
    }

    /** Writes an entry, or an empty kind for none. */
    static void writeOrNone(@Nullable ConfigEntry entry, MsgpackWriter out) {
        if (entry == null) {
            out.string("");
        } else {
            INSTANCE.writeMsgpack(entry, out);
        }
    }

    /** Reads the output of {@link #writeOrNone}. */
    static @Nullable ConfigEntry readOrNone(MsgpackReader in) {
        String kind = in.string();
        return kind.isEmpty() ? null : body(kind(kind)).readMsgpack(in);
    }

    /**
     * Returns the codec for an entry without its kind prefix: the struct codec, or a nested binary encoding for
     * {@code proxy-defaults}.
     */
    static Codec<ConfigEntry> body(EntryKind kind) {
        Codec<ConfigEntry> codec = kind.codec();
        return kind == EntryKind.PROXY_DEFAULTS
                ? new NestedCodec<>(
                        codec.zero(), codec.goType(), codec::writeJson, codec::writeMsgpack, codec::readMsgpack)
                : codec;
    }

    static EntryKind kind(String name) {
        EntryKind kind = EntryKind.of(name);
        if (kind == null) {
            throw new MsgpackException("invalid config entry kind: " + name);
        }
        return kind;
    }
}
