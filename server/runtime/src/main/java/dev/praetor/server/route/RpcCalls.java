package dev.praetor.server.route;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RejectedCallException;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.rpc.delivery.IndexEnvelope;
import dev.praetor.rpc.delivery.TicketEnvelope;
import dev.praetor.server.dispatch.Services;
import java.net.InetAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles RPCs on the server port: looks up the method, decodes the request and passes it to the router. Thread-safe.
 */
public final class RpcCalls implements CallHandler {

    private final String datacenter;
    private final Services services;
    private final Router router;
    private final WriteOrigins origins;
    private final CallMemory memory = new CallMemory(HeapShare.RPC_CALLS.bytes());

    public RpcCalls(String datacenter, Services services, Router router, WriteOrigins origins) {
        this.datacenter = datacenter;
        this.services = services;
        this.router = router;
        this.origins = origins;
    }

    @Override
    public Reply<byte[]> call(String method, byte[] body, CallOrigin origin) {
        if (origin.insecure() != CallOrigin.isInsecureMethod(method)) {
            return Reply.failed(new RejectedCallException("rpc: can't find service " + method));
        }
        Method<?, ?> found;
        try {
            Method<?, ?> declared = AllMethods.findOnWire(method);
            found = services.find(declared == null ? method : declared.name()).method();
        } catch (RpcException unknown) {
            return Reply.failed(new RejectedCallException(String.valueOf(unknown.getMessage())));
        }
        try {
            Ticket ticket = TicketEnvelope.ticket(body);
            if (!method.equals(found.name()) && ticket == null) {
                throw new RpcException("The request for " + method + " has no ticket");
            }
            return call(found, ticket == null ? body : TicketEnvelope.body(body), origin, ticket);
        } catch (RpcException | MsgpackException | MemoryLimitException rejection) {
            return Reply.failed(rejection);
        }
    }

    private <Q, R> Reply<byte[]> call(Method<Q, R> method, byte[] body, CallOrigin origin, @Nullable Ticket ticket) {
        DecodeBudget budget = DecodeBudget.forRequest();
        Q request = CallBodies.decode(body, method.requestCodec(), budget);
        InetAddress sender = origin.address().getAddress();
        Caller caller = new Caller(
                sender.getHostAddress(),
                method.routing().options() == null
                        ? origins.verify(origin.client(), sender, origin.certifiedNode())
                        : WriteOrigin.UNKNOWN,
                origin.certifiedNode(),
                ticket);
        QueryOptions options = method.routing().optionsOf(request);
        Supplier<Reply<RpcResponse<R>>> call = () -> router.call(method, request, caller);
        Reply<RpcResponse<R>> reply = method.routing().targets(datacenter, request)
                ? memory.run(budget.spent(), options, call)
                : memory.forward(method.routing().datacenter().apply(request), budget.spent(), options, call);
        return reply.map(
                response -> response.writeIndex() != 0 && (ticket != null || IndexEnvelope.isRequestedBy(request))
                        ? IndexEnvelope.wrap(response.writeIndex(), encode(method, response))
                        : encode(method, response));
    }

    @Override
    public boolean isRepeatable(String method) {
        Method<?, ?> declared = AllMethods.findOnWire(method);
        return declared != null && declared.routing().repeatable();
    }

    /**
     * Shares one encoding among all readers of a result, unless the metadata differs for each response, as it does on
     * followers.
     */
    private static <R> byte[] encode(Method<?, R> method, RpcResponse<R> response) {
        R reply = response.value();
        boolean isShared = reply instanceof CatalogResponse catalog
                && catalog.meta().lastContact().isZero();
        return isShared
                ? response.encodings()
                        .get(
                                new RpcEncodingKey(method.name(), reply),
                                () -> CallBodies.encode(reply, method.replyCodec()))
                : CallBodies.encode(reply, method.replyCodec());
    }
}
