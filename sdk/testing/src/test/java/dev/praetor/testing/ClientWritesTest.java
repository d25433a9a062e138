package dev.praetor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.client.Configuration;
import dev.praetor.client.Key;
import dev.praetor.client.Keys;
import dev.praetor.client.Lookup;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PreparedQuery;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Watch;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the client's updates of shared data against a server. */
@PraetorTest
class ClientWritesTest {

    record Database(String host, int maxConnections) {}

    private final PraetorClient client;
    private final Keys keys;
    private final Configuration configuration;

    ClientWritesTest(PraetorServer server) {
        client = PraetorClient.builder()
                .addresses(server.uri().toString())
                .timeout(Duration.ofMinutes(1))
                .build();
        keys = client.keys();
        configuration = client.configuration("c");
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void everyCheckAndSetKeepsTheDocumentAndItsFlags() {
        client.request(
                "PUT", "/v1/kv/db?flags=18446744073709551615", "{\"max_connections\":1,\"x\":1e3}".getBytes(UTF_8));
        Key<Database> key = Key.json("db", Database.class);
        var outdated = keys.read(key).orElseThrow();

        keys.updateAndGet(key, new Database(null, 0), old -> new Database(null, 2));
        assertThat(keys.replace(keys.read(key).orElseThrow(), new Database(null, 3)))
                .isTrue();
        client.datacenter("dc1")
                .transaction()
                .replace(keys.read(key).orElseThrow(), new Database(null, 4))
                .commit();
        assertThat(keys.replace(outdated, new Database(null, 5))).isFalse();

        assertThat(keys.get("db")).contains("{\"max_connections\":4,\"x\":1e3}");
        assertThat(client.request("GET", "/v1/kv/db").text()).contains("18446744073709551615");
    }

    @Test
    void preparedQueryKeepsItsOtherSettings() {
        String stored = "{\"Name\":\"q\",\"Service\":{\"Service\":\"a\",\"Near\":\"_agent\"},\"DNS\":{\"TTL\":\"7s\"}}";
        client.request("POST", "/v1/query", stored.getBytes(UTF_8));
        client.queries().put(PreparedQuery.of("q", Lookup.service("orders"), "dc2"));
        assertThat(client.request("GET", "/v1/query").text()).contains("orders", "dc2", "_agent", "7s");
    }

    @Test
    void readsItsOwnWrites() {
        Watch<Database> bound = configuration.bind("db", new Database("", 0));
        for (int i = 1; i <= 10; i++) {
            configuration.set("size", i);
            assertThat(configuration.get("size", 0)).isEqualTo(i);
            keys.put("c/size", "-1");
            assertThat(configuration.get("size", 0)).isEqualTo(-1);
            keys.deleteAll("c/si");
            assertThat(configuration.get("size", 0)).isZero();
            keys.putAll(Map.of("c/db/max-connections", "" + i));
            assertThat(bound.current().maxConnections()).isEqualTo(i);
            keys.put("c/" + i + "new", "1");
            assertThat(configuration.get(i + "new", 0)).isEqualTo(1);
        }
    }

    @Test
    void setWritesWhereTheSettingIsStored() {
        keys.putAll(Map.of(
                "c/db",
                "host: a # primary\nx: 1\n",
                "c/db/max_connections",
                "1",
                "c/flags",
                "{\"a\":true,\"b\":true}",
                "c/flags/a",
                "false"));

        configuration.set("DB", new Database("b", 0));
        configuration.set("db/idle", 0);
        configuration.set("flags", Map.of("b", false));
        configuration.set("http/timeout", Duration.ofSeconds(5));

        assertThat(keys.list("c/"))
                .isEqualTo(Map.of(
                        "c/db",
                        "host: b # primary\nx: 1\nidle: 0\n",
                        "c/db/max_connections",
                        "0",
                        "c/flags",
                        "{\"b\":false}",
                        "c/http/timeout",
                        "5s"));
        assertThatThrownBy(() -> configuration.set("db/host/name", "x"))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining("c/db/host is not an object");
        assertThatThrownBy(() -> configuration.set("http", 1)).hasMessageContaining("keys below it");
    }

    @Test
    void concurrentSetsOfOneDocumentAreAllKept() {
        keys.put("c/doc", "{}");
        IntStream.range(0, 6)
                .mapToObj(i -> client.async(() -> {
                    configuration.set("doc/f" + i, i);
                    return i;
                }))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(configuration.get("doc", Map.of())).hasSize(6);
    }

    @Test
    void setWithoutWritePermissionFails() {
        try (PraetorServer secured = PraetorServer.create().withAccessControl("11111111-2222-3333-4444-555555555555")) {
            secured.client().acl().putPolicy("read", "key_prefix \"\" { policy = \"read\" }");
            String token = secured.client().acl().createToken("reader", "read").secretId();
            try (PraetorClient reader = PraetorClient.builder()
                    .addresses(secured.uri().toString())
                    .token(token)
                    .build()) {
                assertThatThrownBy(() -> reader.configuration("c").set("a", 1))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("key:write");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " a ", "a\n", "\"a\"", "\"a\" b", "a\nb\n"})
    void stringsRoundTrip(String value) {
        configuration.set("text", value);
        assertThat(configuration.get("text", "unset")).isEqualTo(value);
    }

    @Test
    void readsValuesAsShellsAndOtherApisWriteThem() {
        keys.putAll(Map.of(
                "c/size",
                "5\n",
                "c/on",
                " true \r\n",
                "c/name",
                "shop\n",
                "c/flags",
                "a: true\nb: false",
                "c/mixed",
                "{\"n\":2,\"s\":\"x\",\"other\":true}"));
        keys.put(Key.json("c/host", String.class), "db.example.com");
        keys.put(Key.json("c/wait", Duration.class), Duration.ofSeconds(3));

        assertThat(configuration.get("size", 0)).isEqualTo(5);
        assertThat(configuration.get("on", false)).isTrue();
        assertThat(configuration.get("name", "")).isEqualTo("shop");
        assertThat(configuration.get("host", "")).isEqualTo("db.example.com");
        assertThat(configuration.get("wait", Duration.ZERO)).hasSeconds(3);
        assertThat(configuration.get("flags", Map.of("a", false))).isEqualTo(Map.of("a", true, "b", false));
        assertThat(configuration.get("mixed", Map.of("n", 0, "s", "")))
                .isEqualTo(Map.of("n", 2, "s", "x", "other", true));
    }
}
