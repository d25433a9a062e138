package dev.praetor.interop.operations;

import java.util.HashMap;
import java.util.Map;

/** Renders one node's definitions as JSON objects, for its files or its API. */
record Definitions(String node, Tokens tokens, Applications applications) {

    Map<String, Object> of(Service service) {
        Map<String, Object> json = new HashMap<>(Map.of(
                "id",
                service.id(),
                "name",
                service.name(),
                "tags",
                service.tags(),
                "port",
                service.port(),
                "check",
                probe(service.check())));
        if (service.hasSidecar()) {
            // The default checks include a TCP check, whose first result would take up to ten seconds.
            Map<String, ?> alias = Map.of(service.fromFile() ? "alias_service" : "AliasService", service.id());
            Map<String, ?> proxy =
                    Map.of("expose", Map.of("checks", service.sidecar().equals("exposing")));
            json.put("connect", Map.of("sidecar_service", Map.of("check", alias, "proxy", proxy)));
        }
        if (service.fromFile()) {
            json.put("token", token(service.check()));
        }
        return json;
    }

    Map<String, Object> of(Check check) {
        Map<String, Object> json = new HashMap<>(probe(check));
        json.put("id", check.id());
        json.put("name", check.id());
        json.put(check.fromFile() ? "service_id" : "ServiceID", check.service());
        if (check.fromFile()) {
            json.put("token", token(check));
        }
        return json;
    }

    String token(Check check) {
        return tokens.chosen(node, check.token(), check.service());
    }

    private Map<String, String> probe(Check check) {
        return check.isProbe()
                ? Map.of("http", applications.url(node, check.id()), "interval", "1s", "status", check.status())
                : Map.of("ttl", "24h", "status", check.status());
    }
}
