package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.metrics.GaugeValue;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;

/**
 * {@code GET /v1/agent/metrics}: the last interval as JSON, or totals since startup in Prometheus format (metrics.md
 * section 1).
 */
public record MetricsRead(Metrics metrics, Permissions permissions, Problems problems) implements Handler {

    /** Computes the gauges for the problems that a scraper may learn of. Must not complete on an event loop. */
    public interface Problems {
        Reply<List<GaugeValue>> of(Request request, Permissions permissions);
    }

    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    @Override
    public Reply<Response> handle(Request request) {
        if (!wantsPrometheus(request)) {
            return Reply.of(Response.json(metrics.json(this::mayRead)));
        }
        return problems.of(request, permissions)
                .map(found -> new Response(200, TEXT, List.of(), metrics.prometheus(this::mayRead, found)));
    }

    private boolean mayRead(String service) {
        return permissions.allows(Resource.SERVICE, Access.READ, service);
    }

    private static boolean wantsPrometheus(Request request) {
        if (request.parameters().text("format").equals("prometheus")) {
            return true;
        }
        String accept = request.header("Accept");
        return accept != null
                && (accept.contains("application/openmetrics-text") || accept.contains("text/plain;version=0.4.0"));
    }
}
