package dev.praetor.agent.grpc;

import dev.praetor.agent.dns.edge.DnsServer;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.dns.DnsProto;
import java.net.InetAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The gRPC {@code Query} method, which handles a DNS message like the DNS server (wire-grpc.md section 7.5). */
public record DnsQuery(DnsServer dns, Supplier<String> defaultToken) implements Method {

    /** The size of a DNS header in bytes. */
    private static final int HEADER_BYTES = 12;

    @Override
    public void call(Request request, Responder responder) {
        DnsProto.QueryRequest query = DnsProto.REQUEST.decode(request.message());
        int protocol = query.protocol();
        if (protocol != DnsProto.TCP && protocol != DnsProto.UDP) {
            String name = DnsProto.PROTOCOL.nameOf(protocol);
            responder.end(new Status(Code.INVALID_ARGUMENT, "error protocol type not set: " + name));
            return;
        }
        if (query.msg().length < HEADER_BYTES) {
            responder.end(new Status(Code.INTERNAL, "failure decoding dns request: dns: overflow unpacking uint16"));
            return;
        }
        InetAddress client = request.origin().address().getAddress();
        dns.respond(
                query.msg(),
                protocol == DnsProto.TCP,
                client == null ? InetAddress.getLoopbackAddress() : client,
                request.token().isEmpty() ? defaultToken.get() : request.token(),
                response -> finish(response, responder));
    }

    private static void finish(byte @Nullable [] response, Responder responder) {
        if (response == null) {
            responder.end(new Status(Code.UNAVAILABLE, "no response to this DNS message"));
            return;
        }
        responder.respond(DnsProto.RESPONSE.frame(new DnsProto.QueryResponse(response)));
    }
}
