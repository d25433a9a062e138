package dev.praetor.grpc.health;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import java.util.Set;

/**
 * {@code Check} and {@code Watch}. A port that responds always reports SERVING.
 *
 * @param services the service names that can be queried; an empty name means the whole port
 * @param watching whether this is {@code Watch}; the status never changes while the port is open
 */
public record Health(Set<String> services, boolean watching) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        String service = HealthProto.REQUEST.decode(request.message()).service();
        boolean known = service.isEmpty() || services.contains(service);
        if (watching) {
            responder.send(status(known ? HealthProto.SERVING : HealthProto.SERVICE_UNKNOWN));
        } else if (known) {
            responder.respond(status(HealthProto.SERVING));
        } else {
            responder.end(new Status(Code.NOT_FOUND, "unknown service"));
        }
    }

    private static byte[] status(int status) {
        return HealthProto.RESPONSE.frame(new HealthProto.HealthCheckResponse(status));
    }
}
