package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.ResourceReferenceCodec;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundServices;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonFields;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes a config entry write. The kind precedes the struct (wire-rpc.md section 5.1). */
public final class ConfigEntryRequestCodec implements Codec<ConfigEntryRequest> {

    public static final ConfigEntryRequestCodec INSTANCE = new ConfigEntryRequestCodec(false);

    /**
     * Moves the services of a bound gateway to a field that all releases of Consul skip. Both instances read it.
     *
     * @see BoundAPIGatewayConfigEntry#withoutServices
     */
    static final ConfigEntryRequestCodec PORTABLE = new ConfigEntryRequestCodec(true);

    private static final ConfigEntryRequest ZERO = new ConfigEntryRequest("", "", null, new WriteRequest(""));

    private static final List<String> NAMES = List.of("Datacenter", "Entry", "Op", "Token");
    private static final String REPORT_INDEX = "PraetorReportIndex";
    private static final String SERVICES = "PraetorServices";
    private static final Codec<List<ResourceReference>> ROUTES = Codecs.list(ResourceReferenceCodec.INSTANCE);
    private static final MsgpackFields MSGPACK_FIELDS = new MsgpackFields(
            List.of("Datacenter", "Entry", "Op", REPORT_INDEX, SERVICES, "Token"), List.of(2, 0, 1, 5, 3, 4));
    private static final JsonFields JSON_FIELDS = new JsonFields(
            "ConfigEntryRequest", "structs.ConfigEntryRequest", false, false, NAMES, List.of(), List.of());

    private final boolean portable;

    private ConfigEntryRequestCodec(boolean portable) {
        this.portable = portable;
    }

    @Override
    public ConfigEntryRequest zero() {
        return ZERO;
    }

    @Override
    public String goType() {
        return "structs.ConfigEntryRequest";
    }

    @Override
    public void writeJson(ConfigEntryRequest value, JsonWriter out) {
        out.beginObject();
        out.key("Datacenter");
        out.string(value.datacenter());
        out.key("Entry");
        out.nullable(value.entry(), AnyEntryCodec.INSTANCE);
        out.key("Op");
        out.string(value.op());
        out.key("Token");
        out.string(value.writeRequest().token());
        out.endObject();
    }

    @Override
    public ConfigEntryRequest readJson(JsonReader in, ConfigEntryRequest current) {
        if (!in.beginObject(JSON_FIELDS)) {
            return current;
        }
        String datacenter = current.datacenter();
        String op = current.op();
        ConfigEntry entry = current.entry();
        String token = current.writeRequest().token();
        for (int next = in.nextField(); next >= 0; next = in.nextField()) {
            switch (next) {
                case 0 -> datacenter = in.string(datacenter, "string");
                case 1 -> entry = in.nullable(entry, AnyEntryCodec.INSTANCE);
                case 2 -> op = in.string(op, "string");
                default -> token = in.string(token, "string");
            }
        }
        return new ConfigEntryRequest(datacenter, op, entry, new WriteRequest(token));
    }

    @Override
    public void writeMsgpack(ConfigEntryRequest value, MsgpackWriter out) {
        out.nested(inner -> {
            ConfigEntry entry = value.entry();
            Map<String, List<ResourceReference>> services = Map.of();
            if (portable && entry instanceof BoundAPIGatewayConfigEntry bound) {
                services = bound.services().routes();
                entry = bound.withoutServices();
            }
            inner.string(entry == null ? "" : entry.kind());
            boolean reportIndex = value.writeRequest().reportIndex() != null;
            inner.mapHeader(NAMES.size() + (reportIndex ? 1 : 0) + (services.isEmpty() ? 0 : 1));
            inner.key("Datacenter");
            inner.string(value.datacenter());
            inner.key("Entry");
            if (entry == null) {
                inner.nullValue();
            } else {
                AnyEntryCodec.body(EntryKind.of(entry)).writeMsgpack(entry, inner);
            }
            inner.key("Op");
            inner.string(value.op());
            if (reportIndex) {
                inner.key(REPORT_INDEX);
                inner.bool(true);
            }
            if (!services.isEmpty()) {
                inner.key(SERVICES);
                inner.map(services, ROUTES);
            }
            inner.key("Token");
            inner.callerToken(value.writeRequest().token());
        });
    }

    @Override
    public ConfigEntryRequest readMsgpack(MsgpackReader in) {
        MsgpackReader inner = in.nested();
        EntryKind kind = AnyEntryCodec.kind(inner.string());
        String datacenter = "";
        String op = "";
        @Nullable ConfigEntry entry = null;
        String token = "";
        boolean reportIndex = false;
        @Nullable Map<String, List<ResourceReference>> services = null;
        if (!inner.beginStruct(MSGPACK_FIELDS)) {
            return ZERO;
        }
        for (int next = inner.nextField(); next >= 0; next = inner.nextField()) {
            switch (next) {
                case 0 -> datacenter = inner.string();
                case 1 -> entry = AnyEntryCodec.body(kind).readMsgpack(inner);
                case 2 -> op = inner.string();
                case 3 -> reportIndex = inner.bool();
                case 4 -> services = inner.map(ROUTES);
                default -> token = inner.string();
            }
        }
        if (services != null && entry instanceof BoundAPIGatewayConfigEntry bound) {
            entry = bound.withServices(new BoundServices(services));
        }
        return new ConfigEntryRequest(datacenter, op, entry, new WriteRequest(token, reportIndex ? true : null));
    }
}
