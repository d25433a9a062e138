package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.server.route.Caller;
import dev.praetor.server.route.Method;
import dev.praetor.server.route.Router;
import dev.praetor.server.route.RpcResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Counts the agent's RPCs to its in-process server and times writes: {@code rpc.*}, {@code kvs.apply} and others
 * (metrics.md). Thread-safe; the map does not change after construction.
 */
public final class MeteredServer implements Router {

    private final Router router;
    private final Sample reads;
    private final Sample writes;
    private final CatalogTelemetry catalog;
    private final Map<String, Sample> timed = new HashMap<>();

    public MeteredServer(Router router, Metrics metrics) {
        this.router = router;
        reads = metrics.counter("rpc.query");
        writes = metrics.counter("rpc.request");
        catalog = new CatalogTelemetry(metrics);
        timed.put("KVS.Apply", metrics.sample("kvs.apply"));
        timed.put("Session.Apply", metrics.sample("session.apply"));
        timed.put("Session.Renew", metrics.sample("session.renew"));
        timed.put("PreparedQuery.Apply", metrics.sample("prepared-query.apply"));
        timed.put("PreparedQuery.Explain", metrics.sample("prepared-query.explain"));
        timed.put("PreparedQuery.Execute", metrics.sample("prepared-query.execute"));
        timed.put("ConfigEntry.Apply", metrics.sample("config_entry.apply"));
        timed.put("ConfigEntry.Delete", metrics.sample("config_entry.delete"));
        timed.put("ConfigEntry.Get", metrics.sample("config_entry.get"));
        timed.put("ConfigEntry.List", metrics.sample("config_entry.list"));
        timed.put("ConfigEntry.ListAll", metrics.sample("config_entry.listAll"));
        timed.put("Intention.Apply", metrics.sample("intention.apply"));
        timed.put("Txn.Apply", metrics.sample("txn.apply"));
        timed.put("Txn.Read", metrics.sample("txn.read"));
        timed.put("Catalog.Register", metrics.sample("catalog.register"));
        timed.put("Catalog.Deregister", metrics.sample("catalog.deregister"));
        for (String kind : List.of("Token", "Policy", "Role", "BindingRule", "AuthMethod")) {
            String name = "acl." + kind.toLowerCase(Locale.ROOT);
            timed.put("ACL." + kind + "Set", metrics.sample(name + ".upsert"));
            timed.put("ACL." + kind + "Delete", metrics.sample(name + ".delete"));
        }
        timed.put("ACL.TokenClone", metrics.sample("acl.token.clone"));
        timed.put("ACL.Login", metrics.sample("acl.login"));
        timed.put("ACL.Logout", metrics.sample("acl.logout"));
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Sample timer = timed.get(method.name());
        if (timer != null) {
            writes.increment();
            return timed(timer, method, request, caller);
        }
        reads.increment();
        Reply<RpcResponse<R>> reply = router.call(method, request, caller);
        if (!CatalogTelemetry.isAboutServices(request)) {
            return reply;
        }
        return reply.map(answer -> {
            catalog.answered(method.name(), request, answer.value());
            return answer;
        });
    }

    private <Q, R> Reply<RpcResponse<R>> timed(Sample timer, Method<Q, R> method, Q request, Caller caller) {
        long start = System.nanoTime();
        return router.call(method, request, caller).map(answer -> {
            timer.addSince(start);
            return answer;
        });
    }
}
