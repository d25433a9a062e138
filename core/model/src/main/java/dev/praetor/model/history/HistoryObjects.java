package dev.praetor.model.history;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLAuthMethodCodec;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLBindingRuleCodec;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLRoleCodec;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.HealthCheckDefinitionCodec;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Encodes the versions of an object in a {@link HistoryRecord}. Secrets of ACL objects are never encoded. */
public final class HistoryObjects {

    /** What the API shows in place of a secret. */
    private static final String HIDDEN = "<hidden>";

    private static final RaftIndex NO_INDEX = new RaftIndex(0, 0);
    private static final int KEY_FIELDS = 6;

    private HistoryObjects() {}

    /** Keys change most often, so they are encoded without field names and without the key, which the record has. */
    public static Bytes encode(DirEntry entry) {
        return Bytes.wrap(write(entry).toByteArray());
    }

    /** Encodes a replaced version that had a TTL. Earlier releases ignore the mark at its end. */
    public static Bytes encodeWithTtl(DirEntry entry) {
        MsgpackWriter out = write(entry);
        out.bool(true);
        return Bytes.wrap(out.toByteArray());
    }

    /** Returns whether a record replaced or deleted a version of a key that had a TTL. */
    public static boolean hadTtl(HistoryRecord record) {
        Bytes before = record.before();
        if (record.kind() != HistoryKind.KEY || before == null) {
            return false;
        }
        MsgpackReader in = new MsgpackReader(before.array());
        for (int field = 0; field < KEY_FIELDS; field++) {
            in.skip();
        }
        return in.position() < before.length();
    }

    private static MsgpackWriter write(DirEntry entry) {
        Bytes value = entry.value();
        MsgpackWriter out = new MsgpackWriter(48 + entry.session().length() + (value == null ? 0 : value.length()));
        out.uint64(entry.lockIndex());
        out.uint64(entry.flags());
        out.bytes(value);
        out.string(entry.session());
        out.uint64(entry.raftIndex().createIndex());
        out.uint64(entry.raftIndex().modifyIndex());
        return out;
    }

    public static Bytes encode(ACLToken token) {
        return encode(ACLTokenBuilder.from(token).secretId(HIDDEN).build(), ACLTokenCodec.INSTANCE);
    }

    public static Bytes encode(ACLAuthMethod method) {
        return encode(ACLAuthMethodBuilder.from(method).config(null).build(), ACLAuthMethodCodec.INSTANCE);
    }

    /** Encodes an object of any other kind. */
    public static <T> Bytes encode(T object, Codec<T> codec) {
        return Bytes.wrap(MsgpackWriter.encode(object, codec));
    }

    public static DirEntry key(Bytes key, Bytes encoded) {
        MsgpackReader in = new MsgpackReader(encoded.array());
        return new DirEntry(
                in.uint64(), key, in.uint64(), in.bytes(), in.string(), new RaftIndex(in.uint64(), in.uint64()));
    }

    /** Decodes an object of any kind but a key. */
    public static <T> T decode(Bytes encoded, Codec<T> codec) {
        return codec.readMsgpack(new MsgpackReader(encoded.array()));
    }

    /** Whether a record has both versions and they differ at most in indexes and check output. */
    public static boolean hasSameContent(HistoryRecord record) {
        Bytes before = record.before();
        Bytes after = record.after();
        return before != null && after != null && content(record, before).equals(content(record, after));
    }

    private static Object content(HistoryRecord record, Bytes encoded) {
        return switch (record.kind()) {
            case KEY ->
                DirEntryBuilder.from(key(record.name(), encoded))
                        .lockIndex(0)
                        .raftIndex(NO_INDEX)
                        .build();
            case NODE ->
                NodeBuilder.from(decode(encoded, NodeCodec.INSTANCE))
                        .raftIndex(NO_INDEX)
                        .build();
            case SERVICE ->
                NodeServiceBuilder.from(decode(encoded, NodeServiceCodec.INSTANCE))
                        .raftIndex(NO_INDEX)
                        .build();
            case CHECK -> content(decode(encoded, HealthCheckCodec.INSTANCE));
            case CONFIG -> {
                ConfigEntry entry = decode(encoded, AnyEntryCodec.INSTANCE);
                yield entry.withHashAndIndex(0, NO_INDEX);
            }
            case TOKEN ->
                ACLTokenBuilder.from(decode(encoded, ACLTokenCodec.INSTANCE))
                        .raftIndex(NO_INDEX)
                        .build();
            case POLICY ->
                ACLPolicyBuilder.from(decode(encoded, ACLPolicyCodec.INSTANCE))
                        .raftIndex(NO_INDEX)
                        .build();
            case ROLE ->
                ACLRoleBuilder.from(decode(encoded, ACLRoleCodec.INSTANCE))
                        .raftIndex(NO_INDEX)
                        .build();
            case BINDING_RULE ->
                ACLBindingRuleBuilder.from(decode(encoded, ACLBindingRuleCodec.INSTANCE))
                        .raftIndex(NO_INDEX)
                        .build();
            // The change may be in the configuration, which is not stored, so the indexes count.
            case AUTH_METHOD, RESTORE, LEADER, TRIAL -> encoded;
        };
    }

    /** Returns a check without its output and indexes. */
    public static HealthCheck content(HealthCheck check) {
        return HealthCheckBuilder.from(check).output("").raftIndex(NO_INDEX).build();
    }

    /** Returns a catalog object without its free-form fields, and null for any other. */
    public static @Nullable Bytes outline(HistoryKind kind, @Nullable Bytes version) {
        if (version == null) {
            return null;
        }
        return switch (kind) {
            case NODE -> {
                Node node = decode(version, NodeCodec.INSTANCE);
                yield encode(NodeBuilder.from(node).meta(hidden(node.meta())).build(), NodeCodec.INSTANCE);
            }
            case SERVICE -> {
                NodeService service = decode(version, NodeServiceCodec.INSTANCE);
                NodeService outline = NodeServiceBuilder.from(service)
                        .tags(hidden(service.tags()))
                        .meta(hidden(service.meta()))
                        .proxy(new ConnectProxyConfigBuilder()
                                .destinationServiceName(service.proxy().destinationServiceName())
                                .build())
                        .build();
                yield encode(outline, NodeServiceCodec.INSTANCE);
            }
            case CHECK -> {
                HealthCheck check = decode(version, HealthCheckCodec.INSTANCE);
                HealthCheck outline = HealthCheckBuilder.from(check)
                        .notes(check.notes().isEmpty() ? "" : HIDDEN)
                        .output(check.output().isEmpty() ? "" : HIDDEN)
                        .serviceTags(hidden(check.serviceTags()))
                        .definition(HealthCheckDefinitionCodec.ZERO)
                        .build();
                yield encode(outline, HealthCheckCodec.INSTANCE);
            }
            default -> null;
        };
    }

    /** Returns a version of a check with its service's tags hidden. */
    public static @Nullable Bytes checkWithoutTags(@Nullable Bytes version) {
        if (version == null) {
            return null;
        }
        HealthCheck check = decode(version, HealthCheckCodec.INSTANCE);
        return encode(
                HealthCheckBuilder.from(check)
                        .serviceTags(hidden(check.serviceTags()))
                        .build(),
                HealthCheckCodec.INSTANCE);
    }

    private static List<String> hidden(@Nullable List<String> tags) {
        return Collections.nCopies(Lists.orEmpty(tags).size(), HIDDEN);
    }

    private static @Nullable Map<String, String> hidden(@Nullable Map<String, String> meta) {
        return meta == null ? null : meta.keySet().stream().collect(Collectors.toMap(key -> key, _ -> HIDDEN));
    }

    /** Writes one of a record's versions as the object's own endpoint shows it. */
    static void writeJson(HistoryRecord record, @Nullable Bytes encoded, JsonWriter out) {
        if (encoded == null) {
            out.nullValue();
            return;
        }
        switch (record.kind()) {
            case KEY -> out.value(key(record.name(), encoded), DirEntryCodec.INSTANCE);
            case NODE -> transcode(encoded, NodeCodec.INSTANCE, out);
            case SERVICE -> {
                NodeService service = decode(encoded, NodeServiceCodec.INSTANCE);
                out.value(
                        NodeServiceBuilder.from(service)
                                .tags(orEmpty(service.tags()))
                                .build(),
                        NodeServiceCodec.INSTANCE);
            }
            case CHECK -> {
                HealthCheck check = decode(encoded, HealthCheckCodec.INSTANCE);
                out.value(
                        HealthCheckBuilder.from(check)
                                .serviceTags(orEmpty(check.serviceTags()))
                                .build(),
                        HealthCheckCodec.INSTANCE);
            }
            case CONFIG -> transcode(encoded, AnyEntryCodec.INSTANCE, out);
            case TOKEN -> transcode(encoded, ACLTokenCodec.INSTANCE, out);
            case POLICY -> transcode(encoded, ACLPolicyCodec.INSTANCE, out);
            case ROLE -> transcode(encoded, ACLRoleCodec.INSTANCE, out);
            case AUTH_METHOD -> transcode(encoded, ACLAuthMethodCodec.INSTANCE, out);
            case BINDING_RULE -> transcode(encoded, ACLBindingRuleCodec.INSTANCE, out);
            case TRIAL -> transcode(encoded, TrialSummaryCodec.INSTANCE, out);
            case RESTORE, LEADER -> out.nullValue();
        }
    }

    private static <T> void transcode(Bytes encoded, Codec<T> codec, JsonWriter out) {
        out.value(decode(encoded, codec), codec);
    }
}
