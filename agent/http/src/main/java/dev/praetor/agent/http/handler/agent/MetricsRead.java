package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.auth.Permissions;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * {@code GET /v1/agent/metrics}: the last interval as JSON, or totals since startup in Prometheus format (metrics.md
 * section 1).
 */
public record MetricsRead(Metrics metrics, Permissions permissions) implements Handler {

    private static final String DISABLED_REASON = "Prometheus is not enabled since its retention time is not positive";
    /** Consul returns an empty body here. Scrapers skip this comment, and it tells a human what to do. */
    private static final byte[] DISABLED_HINT =
            "# Prometheus metrics are disabled: set telemetry.prometheus_retention_time, for example to \"60s\", and restart the agent.\n"
                    .getBytes(StandardCharsets.UTF_8);

    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    @Override
    public Reply<Response> handle(Request request) {
        if (!wantsPrometheus(request)) {
            return Reply.of(Response.json(metrics.json(this::mayRead)));
        }
        byte[] text = metrics.prometheus(this::mayRead);
        if (text == null) {
            return Reply.of(Response.json(DISABLED_HINT).with("X-Consul-Reason", DISABLED_REASON));
        }
        return Reply.of(new Response(200, TEXT, List.of(), text));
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
