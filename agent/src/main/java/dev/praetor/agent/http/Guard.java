package dev.praetor.agent.http;

import dev.praetor.agent.acl.LocalRights;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.server.auth.Rights;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps from the endpoints that this agent serves itself whoever may not use them. Every such endpoint is registered with what one of these methods makes, so that
 * none is open by omission. Immutable; any thread.
 */
public final class Guard {

    private final LocalRights rights;
    private final Function<Request, String> token;
    private final String nodeName;

    /**
     * Makes it.
     *
     * @param token finds the token of a request; empty for none
     * @param nodeName of this agent
     */
    public Guard(LocalRights rights, Function<Request, String> token, String nodeName) {
        this.rights = rights;
        this.token = token;
        this.nodeName = nodeName;
    }

    /** The same for requests whose token is found in another way. */
    public Guard withToken(Function<Request, String> other) {
        return new Guard(rights, other, nodeName);
    }

    /** An endpoint behind a guard. */
    record Guarded(Handler handler) implements Handler {

        @Override
        public Reply<Response> handle(Request request) {
            return handler.handle(request);
        }
    }

    /** For everybody. */
    public static Handler open(Handler handler) {
        return new Guarded(handler);
    }

    /** For what there is only with access control. */
    public Handler unlessOff(Handler handler) {
        return isOff()
                ? open(_ -> {
                    throw new HttpError(401, "ACL support disabled");
                })
                : handler;
    }

    /** For those who may see this agent. */
    public Handler agentRead(Handler handler) {
        return requiring(own -> own.require(Resource.AGENT, Access.READ, nodeName), handler);
    }

    /** Like {@link #agentRead}, for a streamed response. The stream ends when the token loses the permission. */
    public Handler agentReadStream(Timers timers, Handler handler) {
        return agentRead(request -> handler.handle(request).map(response -> guarded(response, request, timers)));
    }

    private Response guarded(Response response, Request request, Timers timers) {
        Streaming source = response.stream();
        if (source == null || isOff()) {
            return response;
        }
        String secret = token.apply(request);
        Supplier<Reply<Rights>> authorize = () -> rights.of(secret).map(now -> {
            now.require(Resource.AGENT, Access.READ, nodeName);
            return now;
        });
        return new Response(
                response.status(),
                response.contentType(),
                response.headers(),
                response.body(),
                new GuardedStream(source, authorize, timers));
    }

    /** For those who may change this agent. */
    public Handler agentWrite(Handler handler) {
        return requiring(own -> own.require(Resource.AGENT, Access.WRITE, nodeName), handler);
    }

    /** For those who may find the service that the path names; a path without one is the endpoint's to refuse. */
    public Handler serviceRead(Handler handler) {
        return by(request -> own -> {
            String service = request.argumentText();
            if (!service.isEmpty()) {
                own.require(Resource.SERVICE, Access.READ, service);
            }
            return handler.handle(request);
        });
    }

    /** For those who may see the objects of access control. */
    public Handler aclRead(Handler handler) {
        return requiring(own -> own.require(Resource.ACL, Access.READ), handler);
    }

    /** For those who may see how the cluster is run. */
    public Handler operatorRead(Handler handler) {
        return requiring(own -> own.require(Resource.OPERATOR, Access.READ), handler);
    }

    /** For those who may change how the cluster is run. */
    public Handler operatorWrite(Handler handler) {
        return requiring(own -> own.require(Resource.OPERATOR, Access.WRITE), handler);
    }

    private Handler requiring(Consumer<Rights> rule, Handler handler) {
        return by(request -> own -> {
            rule.accept(own);
            return handler.handle(request);
        });
    }

    /** For those whom the endpoint itself lets through, by what a request is about. */
    public Handler by(LocalHandler handler) {
        return new Guarded(request -> {
            Function<Rights, Reply<Response>> answer = handler.handle(request);
            return isOff() ? answer.apply(Rights.UNLIMITED) : rights(request).then(answer);
        });
    }

    /** What the token of a request allows now; fails when there is no such token. For an endpoint that waited. */
    public Reply<Rights> rights(Request request) {
        return rights.of(token.apply(request));
    }

    /** Whether the token of a request allows something on a resource without names; an unknown token allows nothing. */
    public Reply<Boolean> permits(Request request, Resource resource, Access access) {
        return rights(request).map(own -> own.allows(resource, access, "")).otherwise(_ -> Reply.of(false));
    }

    /** Whether there is no access control, so that everybody may do everything. */
    @SuppressWarnings("ReferenceEquality") // the constant stands for that
    public boolean isOff() {
        return rights == LocalRights.OFF;
    }
}
