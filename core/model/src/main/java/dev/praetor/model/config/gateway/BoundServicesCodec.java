package dev.praetor.model.config.gateway;

import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.catalog.ServiceNameCodec;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.ResourceReferenceCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Encodes a map whose keys are structs in msgpack and names in JSON. */
public final class BoundServicesCodec implements Codec<BoundServices> {

    public static final BoundServicesCodec INSTANCE = new BoundServicesCodec();

    public static final BoundServices ZERO = new BoundServices(Map.of());

    private static final Codec<List<ResourceReference>> ROUTES = Codecs.list(ResourceReferenceCodec.INSTANCE);

    private BoundServicesCodec() {}

    @Override
    public BoundServices zero() {
        return ZERO;
    }

    @Override
    public String goType() {
        return "structs.ServiceRouteReferences";
    }

    @Override
    public void writeJson(BoundServices value, JsonWriter out) {
        out.map(value.routes(), ROUTES);
    }

    @Override
    public BoundServices readJson(JsonReader in, BoundServices current) {
        return new BoundServices(Objects.requireNonNullElse(in.map(current.routes(), ROUTES, goType()), Map.of()));
    }

    @Override
    public void writeMsgpack(BoundServices value, MsgpackWriter out) {
        out.mapHeader(value.routes().size());
        value.routes().forEach((service, routes) -> {
            out.value(new ServiceName(service), ServiceNameCodec.INSTANCE);
            out.list(routes, ResourceReferenceCodec.INSTANCE);
        });
    }

    @Override
    public BoundServices readMsgpack(MsgpackReader in) {
        Map<String, List<ResourceReference>> routes = new TreeMap<>();
        in.entries(
                ServiceNameCodec.INSTANCE,
                ROUTES,
                (service, serviceRoutes) -> routes.put(service.name(), serviceRoutes));
        return new BoundServices(routes);
    }
}
