package dev.praetor.agent;

import dev.praetor.agent.telemetry.ApiTelemetry;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import java.io.InputStream;
import java.util.function.Function;

/**
 * The entry to the request chain, for an agent's own RPCs and snapshot requests. Thread-safe.
 *
 * <h2>The request chain</h2>
 *
 * <p><b>Problem.</b> HTTP, DNS, anti-entropy and the mesh must work alike on a server and on a client agent. Some of their
 * calls need no RPC, and must then neither count as one nor use up a rate limit. So they all call a {@link Router}, and
 * a call takes these steps:
 *
 * <ol>
 *   <li>{@code AgentCache} responds to a cached read from an entry, and paces the entry's fetches. {@code Api} translates
 *       addresses afterwards, because the cache must hold the originals.
 *   <li>This class counts the call in {@code client.api.*}, whoever serves or rejects it later. It holds the call while
 *       the core starts, so that the rest of the agent can start meanwhile.
 *   <li>{@code ServiceReads} serves a query for a service from a view, or merges it with identical ones. On a client
 *       agent, {@code ClientReads} puts {@code DnsFallback} and {@code LocalReads} before it. The gRPC ports enter here.
 *   <li>{@code Calls} counts and limits the RPCs that remain, and shows their responses to the observers. It precedes
 *       delivery, so a retry is not counted again, and a peering call that goes over gRPC is counted too.
 *   <li>The RPC is delivered, in one of the two ways below.
 * </ol>
 *
 * <p>On a <b>client agent</b>, {@link Delivery} bounds the calls to other datacenters, and selects a path.
 * {@code ConsulPeering} takes the peering calls for Consul's servers, and {@code TicketRouter} the writes that get a
 * ticket. {@code ClientRouter} retries those writes and all other calls while there is no server or no leader, and
 * {@code ServerClient} makes each attempt. Token lookups skip all steps before {@code ClientRouter}.
 *
 * <p>On a <b>server</b>, the RPC continues as follows. One from the server port passes its own versions of the first
 * two steps.
 *
 * <ol>
 *   <li>{@code LimitedRouter} applies {@code limits.request_limits}. Cluster peers enter here, because their calls are
 *       not the agent's own.
 *   <li>During a migration, {@code ConsulPeering} and {@code SwitchedRouter} send the RPC to Consul, or hold it.
 *   <li>{@code RequestRouting} measures it, and redirects it to the primary datacenter if necessary.
 *   <li>{@code TicketRouter} gives a write a ticket unless it has one.
 *   <li>{@code ServerRouter} resolves the token and calls the endpoint. Or it forwards the RPC with {@code ServerClient}:
 *       to the leader, or through {@code DatacenterRoutes} and {@code ClientRouter} to another datacenter.
 * </ol>
 *
 * <p><b>Invariants.</b> Every RPC of a caller passes {@code Calls}, so the observers see each write before its caller can
 * read again. A step that needs a request's fields is a typed handler in a {@code MethodRouter}, which other methods
 * do not pass.
 *
 * <p><b>Alternatives that fail.</b> With a separate interface for service reads, a caller that used the router instead
 * would silently lose the views and its own writes. Counting in one place cannot work, because {@code client.api.*}
 * includes the calls that need no RPC, and {@code client.rpc} omits them.
 *
 * @param next selects one of the core's routers
 */
record AgentRouter(DeferredComponent<Core> core, Function<Core, Router> next, ApiTelemetry telemetry)
        implements Router, SnapshotService {

    Router forDns() {
        return new AgentRouter(core, Core::dnsRouter, telemetry);
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Core created = core.ifCreated();
        return telemetry.count(
                method,
                created != null
                        ? next.apply(created).call(method, request, caller)
                        : core.get().then(present -> next.apply(present).call(method, request, caller)));
    }

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        return core.get().then(created -> created.snapshots().save(request));
    }

    @Override
    public Reply<Restored> restore(SnapshotRequest request, InputStream snapshot) {
        return core.get().then(created -> created.snapshots().restore(request, snapshot));
    }
}
