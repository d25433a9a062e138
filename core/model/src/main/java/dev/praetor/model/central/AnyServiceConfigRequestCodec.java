package dev.praetor.model.central;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.List;

/**
 * Reads the requests of agents of any version. Agents before Consul 1.15 cannot decode a current response. One whose
 * transparent proxy lists no upstreams differs from a newer agent only by sending the key {@code Upstreams}, with a nil
 * value. Its request gets an empty list of upstream IDs, which also survives forwarding.
 */
public final class AnyServiceConfigRequestCodec implements Codec<ServiceConfigRequest> {

    public static final AnyServiceConfigRequestCodec INSTANCE = new AnyServiceConfigRequestCodec();

    private static final Codec<ServiceConfigRequest> CURRENT = ServiceConfigRequestCodec.INSTANCE;
    private static final MsgpackFields LEGACY_KEY = new MsgpackFields(List.of("Upstreams"), List.of(-1));

    private AnyServiceConfigRequestCodec() {}

    @Override
    public ServiceConfigRequest zero() {
        return CURRENT.zero();
    }

    @Override
    public String goType() {
        return CURRENT.goType();
    }

    @Override
    public void writeJson(ServiceConfigRequest value, JsonWriter out) {
        CURRENT.writeJson(value, out);
    }

    @Override
    public ServiceConfigRequest readJson(JsonReader in, ServiceConfigRequest current) {
        return CURRENT.readJson(in, current);
    }

    @Override
    public void writeMsgpack(ServiceConfigRequest value, MsgpackWriter out) {
        CURRENT.writeMsgpack(value, out);
    }

    @Override
    public ServiceConfigRequest readMsgpack(MsgpackReader in) {
        MsgpackReader keys = in.fork();
        ServiceConfigRequest request = CURRENT.readMsgpack(in);
        boolean legacy = request.upstreamIds() == null && keys.beginStruct(LEGACY_KEY) && keys.nextField() >= 0;
        return legacy
                ? ServiceConfigRequestBuilder.from(request)
                        .upstreamIds(List.of())
                        .build()
                : request;
    }
}
