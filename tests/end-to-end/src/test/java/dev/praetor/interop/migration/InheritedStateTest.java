package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A state that Consul 1.15 ({@code OLD_CONSUL_BINARY}) wrote and a newer Consul inherited moves whole.
 * {@code -Dpraetor.inherited.snapshot=FILE} saves that state, which is how the gate's {@code inherited.snap} was made.
 */
@Tag("consul")
class InheritedStateTest {
    private static final String APP_TOKEN = "22222222-2222-2222-2222-222222222222";

    private static final String CONFIG = """
        server = true
        bootstrap_expect = 1
        retry_interval = "1s"
        performance { raft_multiplier = 1 }
        acl { enabled = true, default_policy = "deny", tokens { initial_management = "%1$s", agent = "%1$s" } }
        """.formatted(Machine.TOKEN);

    /** A path and a JSON body on each line. */
    private static final String WRITES = """
        acl/policy {"Name": "repeats", "Rules": "key_prefix \\"\\" { policy = \\"write\\" } key \\"secret\\" { policy = \\"write\\" policy = \\"deny\\" } operator = \\"deny\\" operator = \\"read\\""}
        acl/role {"Name": "app", "Policies": [{"Name": "repeats"}], "ServiceIdentities": [{"ServiceName": "web"}]}
        acl/token {"SecretID": "%s", "Roles": [{"Name": "app"}], "NodeIdentities": [{"NodeName": "n1", "Datacenter": "dc1"}]}
        acl/auth-method {"Name": "aws", "Type": "aws-iam", "MaxTokenTTL": "1h", "Config": {"BoundIAMPrincipalARNs": ["arn:aws:iam::123456789012:role/web"]}}
        acl/binding-rule {"AuthMethod": "aws", "Selector": "entity_name matches \\"^web\\"", "BindType": "service", "BindName": "${entity_name}"}
        catalog/register {"Node": "n1", "Address": "10.0.0.1", "NodeMeta": {"rack": "a"}, "Service": {"Service": "web", "Port": 80, "Tags": ["v1"], "Meta": {"version": "1"}}, "Check": {"CheckID": "alive", "Name": "alive", "Status": "passing", "ServiceID": "web"}}
        catalog/register {"Node": "n1", "SkipNodeUpdate": true, "Service": {"Kind": "connect-proxy", "Service": "web-sidecar-proxy", "Port": 81, "Proxy": {"DestinationServiceName": "web", "Upstreams": [{"DestinationName": "db", "LocalBindPort": 82}]}}}
        config {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}
        config {"Kind": "mesh", "TransparentProxy": {"MeshDestinationsOnly": true}}
        config {"Kind": "service-defaults", "Name": "web", "Protocol": "http", "EnvoyExtensions": [{"Name": "builtin/lua", "Arguments": {"ProxyType": "connect-proxy", "Listener": "inbound", "Script": "function envoy_on_request(h) end"}}]}
        config {"Kind": "service-resolver", "Name": "web", "ConnectTimeout": "3s", "Subsets": {"v1": {"Filter": "Service.Meta.version == 1"}}, "Failover": {"*": {"Service": "db"}}}
        config {"Kind": "service-splitter", "Name": "web", "Splits": [{"Weight": 90, "ServiceSubset": "v1"}, {"Weight": 10}]}
        config {"Kind": "service-router", "Name": "web", "Routes": [{"Match": {"HTTP": {"PathRegex": "/db/.*"}}, "Destination": {"Service": "db"}}]}
        config {"Kind": "service-intentions", "Name": "web", "Sources": [{"Name": "*", "Action": "deny"}, {"Name": "api", "Permissions": [{"Action": "allow", "HTTP": {"PathPrefix": "/v1"}}]}]}
        config {"Kind": "ingress-gateway", "Name": "in", "Listeners": [{"Port": 80, "Protocol": "http", "Services": [{"Name": "web"}]}]}
        config {"Kind": "terminating-gateway", "Name": "out", "Services": [{"Name": "db"}]}
        config {"Kind": "api-gateway", "Name": "edge", "Listeners": [{"Name": "http", "Port": 80, "Protocol": "http"}]}
        config {"Kind": "http-route", "Name": "web", "Parents": [{"Kind": "api-gateway", "Name": "edge"}], "Rules": [{"Services": [{"Name": "web"}]}]}
        kv/secret {"a": 1}
        kv/app/color?flags=7 {"b": 2}
        """.formatted(APP_TOKEN);

    private static final String READS = """
        acl/policies acl/policy/name/repeats acl/roles acl/tokens acl/auth-method/aws acl/binding-rules
        catalog/node/n1 health/service/web health/connect/web catalog/gateway-services/out
        config/proxy-defaults config/mesh config/service-defaults config/service-resolver config/service-splitter
        config/service-router config/service-intentions config/ingress-gateway config/terminating-gateway
        config/api-gateway config/http-route config/exported-services discovery-chain/web connect/intentions
        connect/ca/roots connect/ca/configuration kv/?recurse session/list query query/geo-web/explain peerings
        """;

    @TempDir
    private Path directory;

    @Test
    void movesWhole() throws IOException {
        String oldConsul = RealConsul.require("OLD_CONSUL_BINARY").executable();
        Path newConsul = Path.of(RealConsul.require().executable()).toAbsolutePath();
        Path link = Files.createSymbolicLink(
                directory.resolve("binary"), Path.of(oldConsul).toAbsolutePath());
        try (Machine consul = new Machine(link.toString(), "consul1", directory).configure(CONFIG);
                Machine praetor = new Machine(Executable.path(), "praetor1", directory).configure(CONFIG)) {
            write(consul.start());
            consul.signal("TERM");
            consul.awaitExit();
            Files.delete(link);
            Files.createSymbolicLink(link, newConsul);
            consul.start();
            praetor.configure("migration { from_consul = true }")
                    .configure(MigratingDatacenter.join(List.of(consul)))
                    .start();
            eventually(() -> {
                assertThat(praetor.log()).contains("phase=standby");
                assertThat(consul.get("/v1/operator/raft/configuration")).contains(praetor.address("server"));
            });
            String saveTo = System.getProperty("praetor.inherited.snapshot");
            if (saveTo != null) {
                consul.run("snapshot", "save", saveTo).assertSuccess();
            }
            Set<String> before = read(consul);
            assertThat(praetor.run("migrate", "check", "-http-addr=" + consul.address("http"))
                            .output())
                    .contains("Review policy \"repeats\"");

            praetor.run("migrate", "run", "-max-pause=30s", "-settings-checked").assertSuccess();

            Set<String> after = read(praetor);
            List<String> differences = Stream.concat(
                            before.stream()
                                    .filter(value -> !after.contains(value))
                                    .map(value -> "- " + value),
                            after.stream()
                                    .filter(value -> !before.contains(value))
                                    .map(value -> "+ " + value))
                    // Consul 1.15 stored no hash with a config entry, and Praetor computes one.
                    .filter(change -> !change.matches("\\+ config/[a-z-]+\\[\\d+]\\.Hash = \\d+"))
                    .toList();
            assertThat(differences).isEmpty();
        }
    }

    private static void write(Machine consul) {
        eventually(() -> assertThat(consul.get("/v1/connect/ca/roots")).contains("RootCert"));
        WRITES.lines().map(line -> line.split(" ", 2)).forEach(write -> consul.put("/v1/" + write[0], write[1]));
        eventually(() -> consul.call("POST", "/v1/peering/token", "{\"PeerName\": \"other\"}"));
        consul.put("/v1/config", """
            {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "db", "Consumers": [{"Peer": "other"}]}]}
            """);
        consul.call("POST", "/v1/connect/intentions", """
            {"SourceName": "web", "DestinationName": "db", "Action": "deny", "Meta": {"by": "id"}}
            """);
        String session = Machine.field(
                consul.put("/v1/session/create", "{\"Node\": \"n1\", \"NodeChecks\": [\"alive\"], \"TTL\": \"1h\"}"),
                "ID");
        consul.put("/v1/kv/lock?acquire=" + session, "holder");
        consul.call("POST", "/v1/query", """
            {"Name": "geo-", "Template": {"Type": "name_prefix_match", "Regexp": "^geo-(.*)$"},
             "Service": {"Service": "${match(1)}", "Failover": {"NearestN": 2}}, "DNS": {"TTL": "5s"}}
            """);
        eventually(() -> assertThat(consul.get("/v1/config/http-route/web")).contains("successfully bound"));
    }

    /** Checks the permissions of the application's token, and returns every value in the responses with its path. */
    private static Set<String> read(Machine server) {
        Set<String> results = new TreeSet<>();
        List<Integer> statuses = new ArrayList<>();
        for (String path : List.of("kv/app/color", "kv/secret", "operator/autopilot/configuration")) {
            statuses.add(server.send("GET", "/v1/" + path + "?token=" + APP_TOKEN, "")
                    .statusCode());
        }
        assertThat(statuses).containsExactly(200, 403, 200);
        READS.lines()
                .flatMap(line -> List.of(line.split(" ", -1)).stream())
                .forEach(path -> flatten(
                        path, JsonTree.parse(server.get("/v1/" + path).getBytes(StandardCharsets.UTF_8)), results));
        return results;
    }

    private static void flatten(String path, @Nullable Object value, Set<String> results) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((key, field) -> flatten(path + "." + key, field, results));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            for (int index = 0; index < list.size(); index++) {
                // Tokens are listed in no particular order.
                Object accessor = list.get(index) instanceof Map<?, ?> token ? token.get("AccessorID") : null;
                flatten(path + "[" + (accessor == null ? index : accessor) + "]", list.get(index), results);
            }
        } else {
            results.add(path + " = " + value);
        }
    }
}
