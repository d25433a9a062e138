package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts the programs that keep their own data and locks in the KV store. */
final class StoragePrograms {

    private StoragePrograms() {}

    /** Starts a primary and a replica. The value is in their dynamic configuration, which each saves to a file. */
    static Program patroni(Applications applications, int agentPort) throws IOException {
        List<String> names = List.of("primary", "replica");
        List<Integer> ports = new ArrayList<>();
        for (String name : names) {
            ports.add(applications.startPatroni("127.0.0.1:" + agentPort, name));
        }
        return new Program() {
            private int leader;

            @Override
            public void store(int value) {
                applications.call("PATCH", ports.get(leader), "/config", "{\"value\": \"" + value + "\"}");
            }

            @Override
            public void assertSees(int value) throws IOException {
                assertRoles();
                for (String name : names) {
                    Path saved = applications.directory().resolve(name, "data", "patroni.dynamic.json");
                    assertThat(Machine.field(Files.readString(saved), "value"))
                            .as(name)
                            .isEqualTo(Integer.toString(value));
                }
            }

            @Override
            public void handOver() {
                applications.call(
                        "POST", ports.get(leader), "/switchover", "{\"leader\": \"" + names.get(leader) + "\"}");
                leader = 1 - leader;
                eventually(this::assertRoles);
            }

            private void assertRoles() {
                applications.expect(200, ports.get(leader), "/primary");
                applications.expect(200, ports.get(1 - leader), "/replica");
            }
        };
    }

    /** Starts an active server and a standby. The value is a secret. */
    static Program vault(Applications applications, int agentPort) throws IOException {
        String agent = "127.0.0.1:" + agentPort;
        Applications.Vaults vaults = applications.startVaults(List.of(agent, agent));
        return new Program() {
            private int active;

            @Override
            public void store(int value) {
                call("PUT", "/v1/cubbyhole/secret", "{\"value\": \"" + value + "\"}");
            }

            @Override
            public void assertSees(int value) {
                assertRoles();
                assertThat(Machine.field(call("GET", "/v1/cubbyhole/secret", ""), "value"))
                        .isEqualTo(Integer.toString(value));
            }

            @Override
            public void handOver() throws IOException {
                List<String> earlier = sessions();
                call("PUT", "/v1/sys/step-down", "");
                active = 1 - active;
                eventually(this::assertRoles);
                // The former active server waits ten seconds before it creates its next session. A snapshot from
                // before then would remove that session, and the server could miss the handover after the restore.
                eventually(() -> assertThat(sessions()).anyMatch(session -> !earlier.contains(session)));
            }

            private List<String> sessions() throws IOException {
                String sessions =
                        applications.call("GET", agentPort, "/v1/session/list", "", "X-Consul-Token", Machine.TOKEN);
                return new ObjectMapper()
                        .readTree(sessions)
                        .valueStream()
                        .filter(session -> session.path("Name").asText().equals("Vault Lock"))
                        .map(session -> session.path("ID").asText())
                        .toList();
            }

            private void assertRoles() {
                applications.expect(200, vaults.ports().get(active), "/v1/sys/health");
                applications.expect(429, vaults.ports().get(1 - active), "/v1/sys/health");
            }

            private String call(String method, String path, String body) {
                return applications.call(
                        method, vaults.ports().get(active), path, body, "X-Vault-Token", vaults.rootToken());
            }
        };
    }

    /** The value is an output in the state. Each command takes the state's lock. */
    static Program openTofu(Applications applications, int agentPort) throws IOException {
        applications.write("main.tf", """
            terraform {
              backend "consul" {
                address      = "127.0.0.1:%d"
                access_token = "%s"
                path         = "tofu/state"
              }
            }
            variable "value" {}
            output "value" { value = var.value }
            """.formatted(agentPort, Machine.TOKEN));
        String tofu = Prerequisites.variable("OPENTOFU_BINARY");
        Path directory = applications.directory();
        ExternalProgram.run(directory, Map.of(), tofu, "init");
        return new Program() {
            @Override
            public void store(int value) {
                ExternalProgram.run(directory, Map.of(), tofu, "apply", "-auto-approve", "-var=value=" + value);
            }

            @Override
            public void assertSees(int value) {
                ExternalProgram.run(directory, Map.of(), tofu, "plan", "-detailed-exitcode", "-var=value=" + value);
            }
        };
    }
}
