package dev.praetor.agent.grpc;

import dev.praetor.agent.dns.edge.DnsServer;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.grpc.proto.MessageWriter;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** The gRPC {@code Query} method, which handles a DNS message like the DNS server (wire-grpc.md section 7.5). */
public record DnsQuery(DnsServer dns) implements Method {

    private static final int TCP = 1;
    private static final int UDP = 2;

    /** The size of a DNS header in bytes. */
    private static final int HEAD = 12;

    @Override
    public void call(Request request, Responder responder) {
        MessageReader in = new MessageReader(request.message());
        byte[] question = {};
        long protocol = 0;
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> question = in.bytesOr(question);
                case 2 -> protocol = in.numberOr(protocol);
                default -> {}
            }
        }
        if (protocol != TCP && protocol != UDP) {
            String name = protocol == 0 ? "PROTOCOL_UNSET_UNSPECIFIED" : Long.toString(protocol);
            responder.end(new Status(Code.INVALID_ARGUMENT, "error protocol type not set: " + name));
            return;
        }
        if (question.length < HEAD) {
            responder.end(new Status(Code.INTERNAL, "failure decoding dns request: dns: overflow unpacking uint16"));
            return;
        }
        InetAddress client = request.origin().address().getAddress();
        dns.answer(
                question,
                protocol == TCP,
                client == null ? InetAddress.getLoopbackAddress() : client,
                request.token(),
                answer -> finish(answer, responder));
    }

    private static void finish(byte @Nullable [] answer, Responder responder) {
        if (answer == null) {
            responder.end(new Status(Code.UNAVAILABLE, "no response to this DNS message"));
            return;
        }
        responder.answer(new MessageWriter()
                .framed(answer, (out, message) -> out.content(1, message))
                .toByteArray());
    }
}
