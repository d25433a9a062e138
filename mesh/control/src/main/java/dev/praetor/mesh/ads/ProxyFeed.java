package dev.praetor.mesh.ads;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.envoy.proxy.ProxyIdentity;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.mesh.graph.Result;
import dev.praetor.mesh.graph.Watch;
import dev.praetor.mesh.source.Environment;
import dev.praetor.mesh.source.Grant;
import dev.praetor.mesh.source.Grants;
import dev.praetor.mesh.source.Graphs;
import dev.praetor.mesh.source.Registration;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a proxy's configuration for as long as the stream's token has {@code service:write} on the service behind
 * it. The token is resolved again before each delivery. Inputs are read with the registration's token, or with the
 * stream's if the registration has none or it was deleted. Leaf certificates are always read with the stream's
 * token, because the stream receives their keys.
 *
 * <p>The feed of one of this agent's own proxies outlives its stream as one of the {@link IdleFeeds}. That ends when the
 * proxy reconnects or is deregistered, or when the token is rejected. Confined to the connection's event loop.
 */
final class ProxyFeed {

    /** Receives the feed's events on the event loop. */
    interface Listener {

        /** The token has passed its first check. */
        void authorized();

        void changed(Result<ProxyConfig> config);

        /** The stream must end. */
        void denied(Status status);
    }

    /** The stream's token, and the one that inputs are read with. */
    private record Tokens(Grant stream, Grant reader) {}

    private final Environment agent;
    private final Graphs graphs;
    private final IdleFeeds idleFeeds;
    private final Executor loop;
    private final String token;

    /** Null while the feed is idle. */
    private @Nullable Listener listener;

    /** The proxy's ID while it is registered on this agent's node. */
    private @Nullable String localId;

    private @Nullable ProxyKey proxy;
    private Watch registrationWatch = Watch.NONE;
    private @Nullable Registration registration;
    private @Nullable Tokens tokens;
    private @Nullable Observation observation;
    private @Nullable Result<ProxyConfig> undelivered;
    private boolean postQuantum;
    private boolean resolving;
    private boolean resolveAgain;
    private boolean closed;

    /** The configuration as one pair of tokens reads it. */
    private final class Observation {

        private final Tokens grants;
        private final ProxyConfig.Of key;
        private final Watch watch;

        Observation(Tokens grants, ProxyConfig.Of key) {
            this.key = key;
            this.grants = grants;
            this.watch = graphs.observe(
                    grants.reader(),
                    grants.stream(),
                    postQuantum,
                    key,
                    result -> loop.execute(() -> computed(this, result)),
                    () -> loop.execute(ProxyFeed.this::authorize));
        }
    }

    ProxyFeed(Environment agent, Graphs graphs, IdleFeeds idleFeeds, Executor loop, String token, Listener listener) {
        this.agent = agent;
        this.graphs = graphs;
        this.idleFeeds = idleFeeds;
        this.loop = loop;
        this.token = token;
        this.listener = listener;
    }

    /** Starts the feed. Call only once. */
    void start(ProxyKey identified, boolean supportsPostQuantum) {
        proxy = identified;
        postQuantum = supportsPostQuantum;
        registrationWatch = agent.registrations()
                .watch(identified.node(), identified.proxyId(), found -> loop.execute(() -> registered(found)));
    }

    /** Returns the service behind the proxy, or an empty string until the stream has been authorized for it. */
    String service() {
        return registration == null || observation == null ? "" : registration.identity();
    }

    /** Returns the proxy's registration, or null if none was found yet. */
    @Nullable
    Registration registration() {
        return registration;
    }

    boolean isAuthorized() {
        return observation != null;
    }

    private void registered(Optional<Registration> found) {
        if (closed || (found.isEmpty() && listener == null)) {
            close();
            return;
        }
        boolean isLocal = proxy != null && proxy.node().equalsIgnoreCase(agent.node());
        localId = isLocal ? found.map(each -> each.service().id()).orElse(null) : null;
        if (found.isPresent() && !found.get().equals(registration)) {
            registration = found.get();
            authorize();
        }
    }

    private void computed(Observation source, Result<ProxyConfig> result) {
        if (source.equals(observation)) {
            undelivered = result;
            authorize();
        }
    }

    /** Resolves the tokens and acts on any change. */
    void authorize() {
        if (closed || resolving) {
            resolveAgain = true;
            return;
        }
        resolving = true;
        resolveAgain = false;
        Registration current = registration;
        Reply.of(token)
                .then(agent.grants()::resolve)
                .then(stream -> reader(stream, current).map(reader -> new Tokens(stream, reader)))
                .whenDone(outcome -> loop.execute(() -> resolved(outcome, current)));
    }

    private Reply<Grant> reader(Grant stream, @Nullable Registration current) {
        if (current == null || current.token().isEmpty() || current.token().equals(token)) {
            return Reply.of(stream);
        }
        return agent.grants()
                .resolve(current.token())
                .otherwise(cause -> Grants.isUnknownToken(cause) ? Reply.of(stream) : Reply.failed(cause));
    }

    private void resolved(Outcome<Tokens> outcome, @Nullable Registration current) {
        resolving = false;
        if (closed) {
            return;
        }
        Tokens known = tokens;
        switch (outcome) {
            case Outcome.Success<Tokens>(Tokens fresh) -> apply(fresh, current);
            // An outage of the servers is no reason to drop a stream that was authorized.
            case Outcome.Failure<Tokens>(Throwable cause)
            when known != null
                    && observation != null
                    && RpcStatuses.of(cause).code() != Status.Code.PERMISSION_DENIED
                    && !Grants.isUnknownToken(cause) -> apply(known, current);
            case Outcome.Failure<Tokens>(Throwable cause) -> deny(cause);
        }
        if (resolveAgain) {
            authorize();
        }
    }

    private void apply(Tokens resolved, @Nullable Registration current) {
        tokens = resolved;
        if (current == null || proxy == null) {
            return;
        }
        Permissions permissions = resolved.stream().permissions();
        try {
            permissions.require(Resource.SERVICE, Access.WRITE, current.identity());
            // The graph may have seen a newer registration, for another service.
            if (undelivered instanceof Result.Available<ProxyConfig>(ProxyConfig config)) {
                permissions.require(Resource.SERVICE, Access.WRITE, config.service());
            }
        } catch (RpcException e) {
            deny(e);
            return;
        }
        Observation previous = observation;
        Result<ProxyConfig> result = undelivered;
        undelivered = null;
        ProxyConfig.Of key =
                new ProxyConfig.Of(proxy, new ProxyIdentity(current.service().kind(), current.identity()));
        if (previous == null || !previous.grants.equals(resolved) || !previous.key.equals(key)) {
            observation = new Observation(resolved, key);
            if (previous == null && localId != null) {
                idleFeeds.release(localId);
            }
            if (previous != null) {
                previous.watch.close();
            } else if (listener != null) {
                listener.authorized();
            }
        } else if (result != null && listener != null) {
            listener.changed(result);
        }
    }

    private void deny(Throwable cause) {
        close();
        if (listener != null) {
            listener.denied(RpcStatuses.of(cause));
        }
    }

    /** Ends the events, because the stream has ended. Idempotent. */
    void detach() {
        if (listener != null) {
            listener = null;
            if (observation == null || localId == null || !idleFeeds.add(localId, this)) {
                close();
            }
        }
    }

    /** Thread-safe. */
    void closeLater() {
        loop.execute(this::close);
    }

    private void close() {
        if (closed) {
            return;
        }
        closed = true;
        registrationWatch.close();
        if (localId != null) {
            idleFeeds.forget(localId, this);
        }
        if (observation != null) {
            observation.watch.close();
            observation = null;
        }
    }
}
