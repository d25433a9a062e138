package dev.praetor.rpc.delivery;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.Ticket;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import java.util.UUID;

/**
 * Issues tickets to writes, and repeats a write whose outcome is unknown. The design note of
 * {@code dev.praetor.state.receipt} explains the rules. Thread-safe.
 *
 * @param next makes one attempt. It may retry, but only after a failure that had no effect
 * @param hold paces and limits the repeats
 */
public record TicketRouter(Router next, String datacenter, Bases bases, LeaderHold hold) implements Router {

    /** A second ticket replaces one that expired. More would not help an issuer whose bases are all too old. */
    private static final int MAX_TICKETS = 2;

    /** The source of the tickets' bases. Thread-safe. */
    @FunctionalInterface
    public interface Bases {

        /** Returns a recent index, or 0 if a write should get no ticket. A failure fails the write. */
        Reply<Long> recent();

        /** Called with the index of a write that was just applied. */
        default void reached(long index) {}

        /** Called when a server rejected a new ticket. */
        default void rejected() {}
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        if (!method.routing().ticketed()
                || caller.ticket() != null
                || !method.routing().targets(datacenter, request)) {
            return next.call(method, request, caller);
        }
        // The last operator starts the write now, even if the reply never gets a consumer.
        return send(method, request, caller, MAX_TICKETS).otherwise(Reply::failed);
    }

    private <Q, R> Reply<RpcResponse<R>> send(Method<Q, R> method, Q request, Caller caller, int tickets) {
        if (tickets == 0) {
            return next.call(method, request, caller);
        }
        return bases.recent()
                .then(base ->
                        base == 0 ? next.call(method, request, caller) : issue(method, request, caller, base, tickets));
    }

    private <Q, R> Reply<RpcResponse<R>> issue(Method<Q, R> method, Q request, Caller caller, long base, int tickets) {
        UUID id = UUID.randomUUID();
        Ticket ticket = new Ticket(id.getMostSignificantBits(), id.getLeastSignificantBits(), base, false);
        return next.call(method, request, caller.with(ticket))
                .map(response -> {
                    bases.reached(response.writeIndex());
                    return response;
                })
                .otherwise(cause -> switch (ErrorCode.of(cause)) {
                    case OUTCOME_UNKNOWN -> repeat(method, request, caller.with(ticket.asRepeat()), cause);
                    case TICKET_EXPIRED, UNKNOWN_METHOD -> {
                        bases.rejected();
                        yield send(method, request, caller, tickets - 1);
                    }
                    default -> Reply.failed(cause);
                });
    }

    /** Fails with the first error unless a receipt decides, because any later error would claim too much. */
    private <Q, R> Reply<RpcResponse<R>> repeat(Method<Q, R> method, Q request, Caller caller, Throwable unknown) {
        return hold.call(
                        false,
                        () -> next.call(method, request, caller)
                                .otherwise(cause -> Reply.failed(
                                        ErrorCode.of(cause) == ErrorCode.OUTCOME_UNKNOWN
                                                ? new TryAgainException(String.valueOf(cause.getMessage()))
                                                : cause)))
                .otherwise(cause -> Reply.failed(
                        ErrorCode.of(cause) == ErrorCode.RECORDED_REJECTION
                                ? without(ErrorMessages.RECORDED_REJECTION, cause)
                                : without(ErrorMessages.OUTCOME_UNKNOWN, unknown)));
    }

    /** Returns the error that a write without a ticket would have got, because clients match its text. */
    private static RpcException without(String marker, Throwable error) {
        return RpcException.received(String.valueOf(error.getMessage()).replaceFirst(marker, ""));
    }
}
