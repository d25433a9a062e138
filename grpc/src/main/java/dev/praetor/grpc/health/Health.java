package dev.praetor.grpc.health;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.grpc.proto.MessageWriter;
import java.util.Set;

/**
 * {@code Check} and {@code Watch}. A port that responds always reports SERVING.
 *
 * @param services the service names that can be queried; an empty name means the whole port
 * @param watching whether this is {@code Watch}; the status never changes while the port is open
 */
public record Health(Set<String> services, boolean watching) implements Method {

    private static final int SERVING = 1;
    private static final int SERVICE_UNKNOWN = 3;

    @Override
    public void call(Request request, Responder responder) {
        MessageReader in = new MessageReader(request.message());
        String service = "";
        for (int field = in.next(); field != 0; field = in.next()) {
            if (field == 1) {
                service = in.textOr(service);
            }
        }
        boolean known = service.isEmpty() || services.contains(service);
        if (watching) {
            responder.send(status(known ? SERVING : SERVICE_UNKNOWN));
        } else if (known) {
            responder.answer(status(SERVING));
        } else {
            responder.end(new Status(Code.NOT_FOUND, "unknown service"));
        }
    }

    private static byte[] status(int status) {
        return new MessageWriter()
                .framed(status, (out, value) -> out.number(1, value))
                .toByteArray();
    }
}
