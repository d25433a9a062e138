package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends requests that would destroy more than their caller meant to. */
@Tag("slow")
final class DestructiveRequestsTest {

    @TempDir
    private static Path directory;

    private static TestAgent agent;

    @BeforeAll
    static void startAgent() {
        agent = TestAgent.start(
                        directory, List.of("-server", "-bootstrap-expect=1", "-data-dir=" + directory.resolve("data")))
                .awaitLeader();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PUT    | agent/maintenance?enable=true&service=web | "service"
        DELETE | kv/app?recurse=false            | recurse=false
        DELETE | kv/app?recurse=0                | recurse=0
        DELETE | kv/app?recurse&separator=/      | "separator"
        DELETE | kv/app?recurse&dry-run          | "dry-run"
        DELETE | kv/app?recurse&filter=Flags==1  | "filter"
        DELETE | kv/apple?release=other          | "release"
        DELETE | kv/apple?acquire                | "acquire"
        PUT    | agent/maintenance?enable=true&dc=dc2 | "dc2"
        PUT    | agent/force-leave/n?dc=dc2      | "dc2"
        PUT    | kv/apple?dry-run=true           | "dry-run"
        PUT    | agent/force-leave/n?prune=False | prune=False
        GET    | catalog/services?peer=west      | "peer"
        GET    | health/state/any?peer=west      | "peer"
        """)
    void rejectsAParameterThatItWouldIgnore(String method, String target, String named) {
        agent.put("/v1/kv/apple", "red");
        HttpResponse<String> response = switch (method) {
            case "DELETE" -> agent.delete("/v1/" + target);
            case "PUT" -> agent.put("/v1/" + target, "");
            default -> agent.get("/v1/" + target);
        };
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(named);
        assertThat(agent.get("/v1/kv/apple?raw").body()).isEqualTo("red");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        catalog/deregister | {"Node": "db1", "ServiceID": ""}                             | ServiceID is empty
        catalog/deregister | {"Node": "db1", "checkid": ""}                               | CheckID is empty
        catalog/deregister | {"Node": "db1", "Service_ID": "db"}                          | Service_ID
        txn                | [{"KV": {"Verb": "set", "Key": "apple", "Index": 1}}]        | ignores Index
        txn                | [{"KV": {"Verb": "delete", "Key": "apple", "Index": 1}}]     | ignores Index
        txn                | [{"KV": {"Verb": "delete", "Key": "apple", "Session": "s"}}] | ignores Session
        txn                | [{"KV": {"Verb": "delete", "Key": "apple"}, "Node": {"Verb": "cas"}}] | several types
        txn                | [{"Node": {"Verb": "delete", "Node": {"Node": "db1"}}, "Check": {"Verb": "set"}}] | several types
        session/create     | {"TLL": "10s"}                                               | "TLL"
        session/create     | {"TTL": "10s", "lock_delay": 60}                             | "lock_delay"
        """)
    void rejectsAFieldThatItWouldIgnore(String path, String body, String error) {
        agent.put("/v1/kv/apple", "red");
        agent.put("/v1/catalog/register", "{\"Node\": \"db1\", \"Address\": \"192.0.2.1\"}");

        HttpResponse<String> response = agent.put("/v1/" + path, body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(error);
        assertThat(agent.get("/v1/kv/apple?raw").body()).isEqualTo("red");
        assertThat(agent.get("/v1/catalog/nodes").body()).contains("db1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        catalog/deregister                    | {"Node": "db2", "Datacenter": "", "ServiceID": "", "CheckID": ""}
        catalog/deregister                    | {"Node": "db2", "ServiceID": null}
        session/create                        | {"ttl": "10s", "Namespace": "default", "CreateIndex": 0, "Owner": null}
        txn                                   | [{"KV": {"Verb": "set", "Key": "k"}, "Node": null, "Service": {}, "Check": null}]
        agent/service/register?dc=dc2         | {"Name": "reads-from-dc2"}
        agent/maintenance?enable=false&dc=dc1 | ``
        """)
    void acceptsWhatClientLibrariesAdd(String path, String body) {
        assertThat(agent.put("/v1/" + path, body).statusCode()).isEqualTo(200);
    }

    @Test
    void savesASnapshotBeforeDeletingAllKeysIfHistoryLacksSome() throws IOException {
        Path saved = directory.resolve("data/recovery/deleted-keys");
        agent.put("/v1/kv/recorded", "x");
        assertThat(agent.delete("/v1/kv/?recurse").body()).isEqualTo("true");
        assertThat(saved).doesNotExist();

        agent.put("/v1/kv/vault/keyring", "key");
        agent.put("/v1/kv/vault/data", IntStream.range(0, 5000).boxed().toList().toString());
        agent.put("/v1/txn", "[{\"KV\": {\"Verb\": \"delete-tree\", \"Key\": \"\"}}]");
        Path first = files(saved).getFirst();
        for (int repetition = 0; repetition < 4; repetition++) {
            agent.put("/v1/kv/vault/lock", "");
            agent.delete("/v1/kv/?recurse=true");
        }
        assertThat(agent.get("/v1/kv/?keys").body()).isEqualTo("[]");
        assertThat(files(saved)).hasSize(3).contains(first);

        assertThat(Snapshots.restore(agent.url(), Files.readAllBytes(first)).status())
                .isEqualTo(200);
        assertThat(agent.get("/v1/kv/vault/?keys").body()).isEqualTo("[\"vault/data\",\"vault/keyring\"]");
    }

    @Test
    void savesASnapshotBeforeDeletingMoreKeysThanHistoryHolds(@TempDir Path own) throws IOException {
        String value = "x".repeat(100_000);
        List<String> flags = List.of(
                "-server",
                "-bootstrap-expect=1",
                "-data-dir=" + own.resolve("data"),
                "-hcl=history { max_bytes = 65536 }");
        try (TestAgent small = TestAgent.start(own, flags).awaitLeader()) {
            small.put("/v1/kv/large", value);
            assertThat(small.delete("/v1/kv/?recurse").body()).isEqualTo("true");

            Path saved = files(own.resolve("data/recovery/deleted-keys")).getFirst();
            assertThat(Snapshots.restore(small.url(), Files.readAllBytes(saved)).status())
                    .isEqualTo(200);
            assertThat(small.get("/v1/kv/large?raw").body()).isEqualTo(value);
        }
    }

    private static List<Path> files(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.toList();
        }
    }
}
