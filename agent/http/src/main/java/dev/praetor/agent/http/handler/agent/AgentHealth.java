package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.model.catalog.HealthCheck;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Helpers shared by the two local health endpoints. Pure. */
final class AgentHealth {

    private AgentHealth() {}

    /** Returns the checks that apply to a service: its own, then the node's. */
    static List<HealthCheck> checks(LocalSnapshot snapshot, String serviceId) {
        List<LocalCheck> checks = new ArrayList<>(snapshot.checksOf(serviceId));
        checks.addAll(snapshot.checksOf(""));
        return checks.stream().map(LocalCheck::check).toList();
    }

    /** Returns the worst status, or passing if there are no checks. Maintenance outranks all others. */
    static String status(List<HealthCheck> checks) {
        String worst = HealthCheck.PASSING;
        for (HealthCheck check : checks) {
            String status = check.isMaintenance() ? HealthCheck.MAINTENANCE : check.status();
            worst = worse(worst, status);
        }
        return worst;
    }

    static String worse(String a, String b) {
        return rank(a) >= rank(b) ? a : b;
    }

    private static int rank(String status) {
        return switch (status) {
            case HealthCheck.MAINTENANCE -> 3;
            case HealthCheck.CRITICAL -> 2;
            case HealthCheck.WARNING -> 1;
            default -> 0;
        };
    }

    static int httpStatus(String status) {
        return switch (status) {
            case HealthCheck.PASSING -> 200;
            case HealthCheck.WARNING -> 429;
            default -> 503;
        };
    }

    static boolean wantsText(Request request) {
        String format = request.parameters().text("format");
        if (!format.isEmpty()) {
            return format.equals("text");
        }
        String accept = request.header("Accept");
        return accept != null && accept.equals("text/plain");
    }

    /** Builds the response, as plain text or JSON. */
    static Response response(Request request, int status, String reason, byte[] json) {
        boolean text = wantsText(request);
        byte[] body = text ? reason.getBytes(StandardCharsets.UTF_8) : json;
        String contentType = text ? "text/plain" : Response.JSON;
        return new Response(status, contentType, List.of(new Response.Header("X-Consul-Reason", reason)), body);
    }

    /** Returns the health of one service. A missing service is critical and has no details. */
    static ServiceHealth of(@Nullable AgentService service, @Nullable List<HealthCheck> checks) {
        if (service == null || checks == null) {
            return new ServiceHealth(HealthCheck.CRITICAL, null, null);
        }
        List<AgentCheck> agentChecks = checks.stream().map(AgentCheck::of).toList();
        return new ServiceHealth(status(checks), service, agentChecks);
    }
}
