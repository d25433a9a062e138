package dev.praetor.rpc.delivery;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Registers a service with named ports on any release of Consul. Praetor repeats the default port in {@code Port},
 * which is all that servers before 1.22 read. Later ones reject that, so the registration is then sent again without
 * it. Thread-safe.
 */
public record NamedPortsFallback(CallClient client) implements CallClient {

    private static final MsgpackFields SERVICE = new MsgpackFields(List.of("Service"), List.of(0));
    private static final MsgpackFields PORT = new MsgpackFields(List.of("Port"), List.of(0));

    @Override
    public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
        return callFor(WriteOrigin.UNKNOWN, server, method, body, timeout);
    }

    @Override
    public Reply<byte[]> callFor(
            WriteOrigin origin, ServerAddress server, String method, byte[] body, Duration timeout) {
        Reply<byte[]> response = client.callFor(origin, server, method, body, timeout);
        if (!method.equals(CatalogMethods.REGISTER.name())) {
            return response;
        }
        return response.otherwise(cause -> ErrorCode.of(cause) == ErrorCode.PORT_BESIDE_PORTS
                ? client.callFor(origin, server, method, withoutPort(body), timeout)
                : Reply.failed(cause));
    }

    /** Edits the encoded request, because a decoded service always has its port. */
    private static byte[] withoutPort(byte[] request) {
        MsgpackReader in = new MsgpackReader(request);
        if (!in.beginStruct(SERVICE) || in.nextField() < 0 || !in.beginStruct(PORT) || in.nextField() < 0) {
            return request;
        }
        MsgpackWriter out = new MsgpackWriter();
        out.verbatim(Arrays.copyOf(request, in.position()));
        out.int64(0);
        in.skip();
        out.verbatim(Arrays.copyOfRange(request, in.position(), request.length));
        return out.toByteArray();
    }

    @Override
    public void close() {
        client.close();
    }
}
