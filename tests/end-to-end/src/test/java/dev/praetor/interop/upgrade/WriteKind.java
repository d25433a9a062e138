package dev.praetor.interop.upgrade;

import dev.praetor.interop.agent.TestAgent;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The writes that run during an upgrade. Add one for each new kind of stored state that is not gated. */
enum WriteKind {
    KEY("/v1/kv/key/?recurse&stale"),
    DELETED_KEY("/v1/kv/deleted/?recurse&stale"),
    TRANSACTION("/v1/kv/txn/?recurse&stale"),
    SERVICE("/v1/health/service/web?stale"),
    SESSION("/v1/session/list?stale"),
    CONFIG_ENTRY("/v1/config/service-defaults?stale"),
    PREPARED_QUERY("/v1/query?stale"),
    ACL_POLICY("/v1/acl/policies?stale");

    private final String listPath;

    WriteKind(String listPath) {
        this.listPath = listPath;
    }

    /** Returns the request that lists all objects of this kind from the state of the server that receives it. */
    String listPath() {
        return listPath;
    }

    /** Writes an object with a unique name, and returns the last response. */
    HttpResponse<String> write(TestAgent agent, String name) {
        return switch (this) {
            case KEY -> agent.put("/v1/kv/key/" + name, name);
            case DELETED_KEY -> {
                HttpResponse<String> created = agent.put("/v1/kv/deleted/" + name, name);
                yield created.statusCode() == 200 ? agent.delete("/v1/kv/deleted/" + name) : created;
            }
            case TRANSACTION -> agent.put("/v1/txn", """
                [{"KV": {"Verb": "cas", "Index": 0, "Key": "txn/%s", "Value": "%s"}}]
                """.formatted(name, base64(name)));
            case SERVICE -> agent.put("/v1/catalog/register", """
                {"Node": "external", "Address": "127.0.0.1", "Service": {"ID": "%1$s", "Service": "web"},
                 "Check": {"CheckID": "check-%1$s", "Name": "alive", "ServiceID": "%1$s", "Status": "passing"}}
                """.formatted(name));
            case SESSION -> agent.put("/v1/session/create", """
                {"Name": "%s", "Node": "external", "Checks": [], "NodeChecks": []}
                """.formatted(name));
            case CONFIG_ENTRY -> agent.put("/v1/config", """
                {"Kind": "service-defaults", "Name": "%s", "Protocol": "http"}
                """.formatted(name));
            case PREPARED_QUERY -> agent.post("/v1/query", """
                {"Name": "%s", "Service": {"Service": "web"}}
                """.formatted(name));
            case ACL_POLICY -> agent.put("/v1/acl/policy", """
                {"Name": "%s", "Rules": "operator = \\"read\\""}
                """.formatted(name));
        };
    }

    /** Returns whether the response to {@link #listPath} shows the effect of a write. */
    boolean isApplied(String listing, String name) {
        return switch (this) {
            case KEY, TRANSACTION -> listing.contains('"' + base64(name) + '"');
            case DELETED_KEY -> !listing.contains("\"deleted/" + name + '"');
            case SERVICE -> listing.contains("\"check-" + name + '"');
            case SESSION, CONFIG_ENTRY, PREPARED_QUERY, ACL_POLICY -> listing.contains('"' + name + '"');
        };
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
