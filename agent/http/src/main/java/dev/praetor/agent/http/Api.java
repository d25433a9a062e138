package dev.praetor.agent.http;

import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.wan.WanAddresses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.function.Supplier;

/**
 * The dependencies of HTTP endpoints.
 *
 * @param router routes RPCs to the servers
 * @param live the HTTP API settings, which a reload replaces
 * @param cache serves cached reads
 * @param datacenter the agent's datacenter
 * @param nodeName the agent's node name
 * @param defaultToken the token for requests without one; may change at run time
 */
public record Api(
        Router router,
        AgentCache cache,
        LiveSettings live,
        String datacenter,
        String nodeName,
        Supplier<String> defaultToken) {

    /** Returns the RPC router, which applies {@code translate_wan_addrs} to results from other datacenters. */
    @Override
    public Router router() {
        return this::callTranslating;
    }

    /** Calls a method through the {@link #router} on behalf of the client that sent {@code request}. */
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q call, Request request) {
        return callTranslating(method, call, parameters().caller(request));
    }

    /** Like {@link #router}, for methods that Consul lacks. Reports a 501 if the servers do not have the method. */
    public Router praetorRouter() {
        return this::callPraetor;
    }

    private <Q, R> Reply<RpcResponse<R>> callTranslating(Method<Q, R> method, Q request, Caller caller) {
        Reply<RpcResponse<R>> reply = router.call(method, request, caller);
        return settings().translateWanAddresses() ? reply.map(response -> translate(method, request, response)) : reply;
    }

    /** Translates a response, which may come from the agent cache. */
    <Q, R> RpcResponse<R> translate(Method<Q, R> method, Q request, RpcResponse<R> response) {
        // A prepared query may have failed over to another datacenter.
        String from = response.value() instanceof PreparedQueryExecuteResponse found
                ? found.datacenter()
                : method.routing().datacenter().apply(request);
        boolean isLocal = from.isEmpty() || from.equals(datacenter);
        return isLocal || !settings().translateWanAddresses()
                ? response
                : new RpcResponse<>(WanAddresses.translate(response.value()), Translated.of(response.encodings()));
    }

    /** Lets the readers of a shared result share its translated encodings too. */
    private record Translated(Encodings original) implements Encodings {

        private record Key(Object format) {}

        static Encodings of(Encodings original) {
            return original.equals(Encodings.NONE) ? original : new Translated(original);
        }

        @Override
        public byte[] get(Object format, Supplier<byte[]> encoder) {
            return original.get(new Key(format), encoder);
        }

        @Override
        public boolean contains(Object format) {
            return original.contains(new Key(format));
        }
    }

    private <Q, R> Reply<RpcResponse<R>> callPraetor(Method<Q, R> method, Q request, Caller caller) {
        return callTranslating(method, request, caller)
                .otherwise(cause ->
                        Reply.failed(ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD ? unsupported(method) : cause));
    }

    private static HttpError unsupported(Method<?, ?> method) {
        return new HttpError(
                501,
                "The servers of this datacenter do not support " + method.name() + "; it requires Praetor servers"
                        + " of a release that has it");
    }

    /** Returns the current settings. */
    public HttpSettings settings() {
        return live.get();
    }

    /** Returns the parser for parameters common to most endpoints. */
    public CommonParameters parameters() {
        return new CommonParameters(this);
    }
}
