package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.build.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the same generated services to an agent's API and to its files. The catalog must take all that the agent does. */
final class RegistrationRulesTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NODE = "s1";

    private final Random random = new Random(Seed.VALUE);

    @TempDir
    Path directory;

    @Test
    void filesTheApiAndTheCatalogAgree() throws Exception {
        try (Node agent = new Node(directory, NODE, "127.0.0.1").dev().start()) {
            agent.doctor().prepare("kv", "put", "ready");
            List<Map<String, ?>> files = new ArrayList<>();
            Set<String> accepted = new TreeSet<>();
            Set<String> skipped = new TreeSet<>();
            for (int number = 0; number < Seed.rounds(200, 2_000); number++) {
                String id = "s" + number;
                Map<String, ?> service = service(id);
                Path file =
                        Files.write(directory.resolve("one.json"), JSON.writeValueAsBytes(Map.of("service", service)));
                var validation =
                        agent.doctor().run("validate", agent.file("base.hcl").toString(), file.toString());
                if (agent.put("/v1/agent/service/register", JSON.writeValueAsString(service)) == 200) {
                    assertThat(inCatalog(agent)).as("%s", service).contains(id).isEqualTo(onAgent(agent));
                    assertThat(validation.assertSuccess()).as("%s", service).doesNotContain("Skipping");
                    assertThat(agent.put("/v1/agent/service/deregister/" + id, ""))
                            .isEqualTo(200);
                    accepted.add(id);
                }
                if (validation.status() == 0) {
                    files.add(service);
                }
                if (validation.output().contains("Skipping the definition of service " + id + " ")) {
                    skipped.add(id);
                }
            }

            Files.write(agent.file("services.json"), JSON.writeValueAsBytes(Map.of("services", files)));
            agent.doctor().prepare("reload");
            eventually(() -> assertThat(inCatalog(agent)).isEqualTo(onAgent(agent)));
            assertThat(accepted).isNotEmpty();
            assertThat(onAgent(agent)).containsAll(accepted).doesNotContainAnyElementsOf(skipped);
            assertThat(agent.doctor().run("doctor").output()).contains("(Invalid service address)");
        }
    }

    private static Set<String> onAgent(Node agent) throws IOException {
        return ids(agent, "/v1/agent/services", "");
    }

    private static Set<String> inCatalog(Node agent) throws IOException {
        return ids(agent, "/v1/catalog/node/" + NODE, "/Services");
    }

    private static Set<String> ids(Node agent, String path, String pointer) throws IOException {
        Set<String> ids = new TreeSet<>();
        JSON.readTree(agent.get(path).join()).at(pointer).fieldNames().forEachRemaining(ids::add);
        ids.remove("consul");
        return ids;
    }

    private Map<String, ?> service(String id) {
        Map<String, Object> service = common();
        service.put("id", id);
        service.put("name", "web");
        sometimes(service, "kind", "connect-proxy", "connect-proxy", "mesh-gateway", "ingress-gateway", "other");
        if (random.nextInt(3) == 0) {
            Map<String, Object> sidecar = common();
            sidecar.put("port", 9000);
            // The default checks would connect to the generated address.
            sidecar.put("check", Map.of("ttl", "1h"));
            service.put("connect", Map.of("sidecar_service", sidecar));
        } else {
            sometimes(service, "connect", Map.of("native", true));
        }
        return service;
    }

    private Map<String, Object> common() {
        Map<String, Object> fields = new HashMap<>(Map.of("port", 80));
        sometimes(fields, "port", 0);
        sometimes(fields, "address", "127.0.0.2", "0.0.0.0", "::", "[::]");
        sometimes(fields, "meta", Map.of("key", "value"), Map.of("consul-key", "value"), Map.of("a b", ""));
        sometimes(fields, "weights", Map.of("passing", 2, "warning", 0), Map.of("passing", 0, "warning", 1));
        Map<String, Object> proxy = new HashMap<>();
        sometimes(proxy, "destination_service_name", "db", "db", "*", " ");
        sometimes(proxy, "upstreams", List.of(upstream()), List.of(upstream(), upstream()));
        Map<String, Object> path = new HashMap<>(Map.of("path", "/health", "listener_port", 21500));
        sometimes(path, "path", "");
        sometimes(path, "listener_port", 0, 70_000);
        sometimes(proxy, "expose", Map.of("paths", List.of(path)));
        fields.put("proxy", proxy);
        return fields;
    }

    private Map<String, ?> upstream() {
        Map<String, Object> upstream = new HashMap<>(Map.of("destination_name", "db", "local_bind_port", 5432));
        sometimes(upstream, "destination_name", "", "*", "cache");
        sometimes(upstream, "destination_type", "service", "prepared_query", "other");
        sometimes(upstream, "local_bind_port", 0, 6379);
        return upstream;
    }

    private void sometimes(Map<String, Object> fields, String name, Object... values) {
        if (random.nextInt(4) == 0) {
            fields.put(name, values[random.nextInt(values.length)]);
        }
    }
}
