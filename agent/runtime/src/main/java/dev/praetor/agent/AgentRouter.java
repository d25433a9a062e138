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
 * The entry for an agent's own RPCs and snapshot requests. It holds them while the core starts, so that the rest of the
 * agent can start meanwhile. Thread-safe.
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
