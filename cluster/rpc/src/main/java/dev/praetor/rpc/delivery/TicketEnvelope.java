package dev.praetor.rpc.delivery;

import dev.praetor.model.request.Ticket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Carries a ticket in an RPC request, as the map {@code {"PraetorTicket": BYTES, "Request": BODY}}. */
public final class TicketEnvelope {

    /** A map of two entries, the first key, and the header of a 25-byte string. */
    private static final byte[] HEAD = "\u0082\u00adPraetorTicket\u00b9".getBytes(StandardCharsets.ISO_8859_1);

    private static final byte[] REQUEST_KEY = "\u00a7Request".getBytes(StandardCharsets.ISO_8859_1);
    private static final int BODY_OFFSET = HEAD.length + 3 * Long.BYTES + 1 + REQUEST_KEY.length;

    private TicketEnvelope() {}

    static byte[] wrap(Ticket ticket, byte[] body) {
        return ByteBuffer.allocate(BODY_OFFSET + body.length)
                .put(HEAD)
                .putLong(ticket.high())
                .putLong(ticket.low())
                .putLong(ticket.base())
                .put((byte) (ticket.repeat() ? 1 : 0))
                .put(REQUEST_KEY)
                .put(body)
                .array();
    }

    /** Returns null if the request has no envelope. */
    public static @Nullable Ticket ticket(byte[] request) {
        if (request.length <= BODY_OFFSET || !Arrays.equals(request, 0, HEAD.length, HEAD, 0, HEAD.length)) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(request).position(HEAD.length);
        return new Ticket(in.getLong(), in.getLong(), in.getLong(), in.get() != 0);
    }

    public static byte[] body(byte[] wrapped) {
        return Arrays.copyOfRange(wrapped, BODY_OFFSET, wrapped.length);
    }
}
