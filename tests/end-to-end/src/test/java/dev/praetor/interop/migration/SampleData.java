package dev.praetor.interop.migration;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Objects of every kind that all supported Consul releases can store. */
final class SampleData {
    private static final String ENTRIES = """
        {"Kind": "proxy-defaults", "Name": "global", "Config": {"local_connect_timeout_ms": 1500, "nested": {"a": [1, "b"]}}}
        {"Kind": "mesh", "TransparentProxy": {"MeshDestinationsOnly": true}}
        {"Kind": "service-defaults", "Name": "web", "Protocol": "http", "Meta": {"team": "shop"}}
        {"Kind": "service-resolver", "Name": "web", "ConnectTimeout": "15s", "Subsets": {"v1": {"Filter": "Service.Meta.version == 1"}, "v2": {"OnlyPassing": true}}}
        {"Kind": "service-splitter", "Name": "web", "Splits": [{"Weight": 33.33, "ServiceSubset": "v1"}, {"Weight": 66.67, "ServiceSubset": "v2"}]}
        {"Kind": "service-router", "Name": "web", "Routes": [{"Match": {"HTTP": {"PathPrefix": "/old"}}, "Destination": {"ServiceSubset": "v1", "NumRetries": 2}}]}
        {"Kind": "service-intentions", "Name": "web", "Sources": [{"Name": "shop", "Permissions": [{"Action": "allow", "HTTP": {"PathPrefix": "/"}}]}, {"Name": "*", "Action": "deny"}]}
        {"Kind": "ingress-gateway", "Name": "ingress", "Listeners": [{"Port": 8080, "Protocol": "http", "Services": [{"Name": "web", "Hosts": ["shop.example"]}]}]}
        {"Kind": "terminating-gateway", "Name": "egress", "Services": [{"Name": "db", "SNI": "db.example"}]}
        """;
    private static final String REGISTRATIONS = """
        "Service": {"Service": "web", "Port": 80, "Tags": ["blue"], "Meta": {"version": "1"}, "Weights": {"Passing": 3, "Warning": 1}}, "Check": {"Name": "http", "ServiceID": "web", "Status": "warning", "Output": "slow", "Definition": {"HTTP": "http://127.0.0.9/", "Interval": "10s"}}
        "Service": {"Kind": "connect-proxy", "Service": "web-proxy", "Port": 21000, "Proxy": {"DestinationServiceName": "web", "Upstreams": [{"DestinationName": "db", "LocalBindPort": 9000}]}}
        "Service": {"Kind": "ingress-gateway", "Service": "ingress", "Port": 8080}
        "Service": {"Kind": "terminating-gateway", "Service": "egress", "Port": 8443}, "Check": {"Name": "disk", "Status": "passing"}
        """;

    private SampleData() {}

    /** Writes the objects, and returns the values that name them in paths, by the end of the path up to the parameter. */
    static Map<String, List<String>> write(Machine agent) throws GeneralSecurityException {
        agent.put("/v1/kv/app/config?flags=18446744073709551615", "\u00e4\u0000\n");
        agent.put("/v1/kv/app/deleted", "");
        agent.call("DELETE", "/v1/kv/app/deleted", "");
        ENTRIES.lines().forEach(entry -> agent.put("/v1/config", entry));
        REGISTRATIONS.lines().forEach(fields -> agent.put("/v1/catalog/register", """
            {"Node": "shop", "Address": "127.0.0.9", "TaggedAddresses": {"wan": "127.0.0.10"}, "NodeMeta": {"rack": "1"}, %s}
            """.formatted(fields)));
        String intention = id(agent.call("POST", "/v1/connect/intentions", """
            {"SourceName": "web", "DestinationName": "db", "Action": "allow", "Meta": {"ticket": "7"}}
            """));
        String session = id(agent.put("/v1/session/create", """
            {"Name": "shop", "Node": "shop", "NodeChecks": ["disk"], "Behavior": "delete"}
            """));
        agent.put("/v1/kv/app/lock?acquire=" + session, "shop");
        String query = id(agent.call("POST", "/v1/query", """
            {"Name": "nearest", "Service": {"Service": "web", "Tags": ["blue"]}, "DNS": {"TTL": "10s"}}
            """));

        String policy = id(agent.put("/v1/acl/policy", """
            {"Name": "shop", "Rules": "key_prefix \\"app/\\" { policy = \\"write\\" }", "Datacenters": ["dc1"]}
            """));
        String role = id(agent.put("/v1/acl/role", """
            {"Name": "shop", "Policies": [{"Name": "shop"}], "ServiceIdentities": [{"ServiceName": "web"}]}
            """));
        String token = Machine.field(agent.put("/v1/acl/token", """
            {"Roles": [{"Name": "shop"}], "NodeIdentities": [{"NodeName": "shop", "Datacenter": "dc1"}], "ExpirationTTL": "1h"}
            """), "AccessorID");
        byte[] key =
                KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic().getEncoded();
        agent.put("/v1/acl/auth-method", """
            {"Name": "shop", "Type": "jwt", "MaxTokenTTL": "10m",
             "Config": {"JWTValidationPubKeys": ["-----BEGIN PUBLIC KEY-----\\n%s\\n-----END PUBLIC KEY-----"]}}
            """.formatted(Base64.getEncoder().encodeToString(key)));
        String rule = id(agent.put("/v1/acl/binding-rule", """
            {"AuthMethod": "shop", "BindType": "role", "BindName": "shop"}
            """));

        List<String> kinds =
                ENTRIES.lines().map(entry -> Machine.field(entry, "Kind")).toList();
        return Map.ofEntries(
                Map.entry("{service}", List.of("web", "web-proxy", "db", "db?peer=other", "consul", "s999")),
                Map.entry("{node}", List.of("shop", agent.name())),
                Map.entry("{gateway}", List.of("ingress", "egress")),
                Map.entry("{datacenter}", List.of("dc1")),
                Map.entry("{state}", List.of("any")),
                Map.entry("{key}", List.of("app/config", "?recurse")),
                Map.entry("{query}", List.of(query)),
                Map.entry("{accessor}", List.of(token, token + "?expanded=true")),
                Map.entry("{kind}/{name}", List.of("service-defaults/web", "exported-services/default")),
                Map.entry("{kind}", kinds),
                Map.entry("auth-method/{name}", List.of("shop")),
                Map.entry("binding-rule/{id}", List.of(rule)),
                Map.entry("acl/policy/name/{name}", List.of("shop", "global-management")),
                Map.entry("policy/{id}", List.of(policy)),
                Map.entry("role/name/{name}", List.of("shop")),
                Map.entry("role/{id}", List.of(role)),
                Map.entry("intentions/{id}", List.of(intention)),
                Map.entry("peering/{name}", List.of("other")),
                Map.entry("info/{id}", List.of(session)));
    }

    private static String id(String json) {
        return Machine.field(json, "ID");
    }
}
