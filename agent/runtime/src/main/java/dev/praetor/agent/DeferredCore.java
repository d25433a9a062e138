package dev.praetor.agent;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import java.io.InputStream;

/**
 * Forwards RPCs and snapshot requests to the core, holding them while it starts so that the rest of the agent
 * can start meanwhile. Thread-safe.
 */
record DeferredCore(DeferredComponent<Core> core) implements Router, SnapshotService {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Core created = core.ifCreated();
        return created != null
                ? created.router().call(method, request, caller)
                : core.get().then(present -> present.router().call(method, request, caller));
    }

    /** Like {@link #call}, with the core's router for DNS. */
    <Q, R> Reply<RpcResponse<R>> callForDns(Method<Q, R> method, Q request, Caller caller) {
        Core created = core.ifCreated();
        return created != null
                ? created.dnsRouter().call(method, request, caller)
                : core.get().then(present -> present.dnsRouter().call(method, request, caller));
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
