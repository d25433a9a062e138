package dev.praetor.server.dispatch;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.Ticket;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.receipt.Receipt;
import dev.praetor.state.receipt.ReceiptResults;
import dev.praetor.state.receipt.Receipts;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.function.Supplier;

/**
 * The leader's handling of a write with a ticket; see the design note of {@code dev.praetor.state.receipt}. Only the
 * state machine prevents a second application. This class turns receipts into responses. Thread-safe.
 */
public final class Deduplication {

    private final Supplier<StateSnapshot> state;

    public Deduplication(Supplier<StateSnapshot> state) {
        this.state = state;
    }

    /** Returns the base for a new ticket. */
    public long base() {
        return state.get().index();
    }

    /**
     * Calls an endpoint unless the ticket has a receipt.
     *
     * @param token the secret that {@code permissions} were resolved from
     */
    public <Q, R> Reply<RpcResponse<R>> call(
            Services.Registered<Q, R> target, Q request, Permissions permissions, Ticket sent, String token) {
        TicketedWrite<Q, R> write = target.ticketed();
        StateSnapshot before = state.get();
        if (write == null) {
            return Reply.failed(expired());
        }
        Ticket ticket = bind(sent, target.method().name(), token);
        Receipt earlier = Receipts.find(before, ticket);
        if (earlier != null) {
            return respond(write, earlier, permissions);
        }
        if (Receipts.isExpired(before, before.floor(), ticket)) {
            return Reply.failed(expired());
        }
        Reply<RpcResponse<R>> attempt = Reply.defer(() -> target.service().call(request, permissions.with(ticket)));
        if (!ticket.repeat()) {
            return attempt;
        }
        return attempt.<Supplier<Reply<RpcResponse<R>>>>map(own -> () -> afterSuccess(write, ticket, permissions, own))
                .otherwise(cause -> Reply.of(() -> afterFailure(write, ticket, permissions, cause)))
                .then(Supplier::get);
    }

    private <R> Reply<RpcResponse<R>> afterSuccess(
            TicketedWrite<?, R> write, Ticket ticket, Permissions permissions, RpcResponse<R> own) {
        Receipt receipt = Receipts.find(state.get(), ticket);
        if (receipt == null) {
            return Reply.failed(new RpcException("The repeated write has no receipt"));
        }
        // The receipt may lack a large result that this attempt has just produced.
        return receipt.result() == null && receipt.index() == own.writeIndex()
                ? Reply.of(own)
                : respond(write, receipt, permissions);
    }

    private <R> Reply<RpcResponse<R>> afterFailure(
            TicketedWrite<?, R> write, Ticket ticket, Permissions permissions, Throwable cause) {
        Receipt receipt = Receipts.find(state.get(), ticket);
        return receipt == null ? Reply.failed(cause) : respond(write, receipt, permissions);
    }

    private static <R> Reply<RpcResponse<R>> respond(
            TicketedWrite<?, R> write, Receipt receipt, Permissions permissions) {
        if (receipt.result() == null && write.needsResult()) {
            return Reply.failed(new RpcException("The result of the repeated write was too large to keep"));
        }
        Object result = receipt.result() == null ? null : ReceiptResults.decode(receipt.result());
        if (result instanceof ApplyError rejection) {
            return Reply.failed(new RpcException(
                    ErrorCode.RECORDED_REJECTION,
                    ErrorMessages.RECORDED_REJECTION + write.errorPrefix() + rejection.message()));
        }
        return Reply.of(RpcResponse.written(write.responseTo(result, permissions), receipt.index()));
    }

    public static RpcException expired() {
        return new RpcException(ErrorCode.TICKET_EXPIRED, ErrorMessages.TICKET_EXPIRED);
    }

    /** Ties a ticket to its method and token. The log does not reveal the random ID, so the hash cannot test tokens. */
    private static Ticket bind(Ticket sent, String method, String token) {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException cause) {
            throw new IllegalStateException("every JDK has SHA-256", cause);
        }
        digest.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(sent.high())
                .putLong(sent.low())
                .array());
        ByteBuffer hash = ByteBuffer.wrap(digest.digest((method + " " + token).getBytes(StandardCharsets.UTF_8)));
        return new Ticket(hash.getLong(), hash.getLong(), sent.base(), sent.repeat());
    }
}
