package dev.praetor.client.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Watch;
import dev.praetor.client.http.ClientFixture;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests configuration bindings while their keys change. */
final class ClientConfigurationTest {

    record Pool(int size) {}

    record Database(String host, int port, Duration timeout, List<String> names, Pool pool) {
        Database {
            if (port == 0) {
                throw new IllegalArgumentException("port must not be 0");
            }
        }
    }

    private static final Database DEFAULTS =
            new Database("localhost", 5432, Duration.ofSeconds(5), List.of("main"), new Pool(4));

    private final ClientFixture fixture = new ClientFixture();
    private final Watch<Database> database =
            fixture.client.configuration("my/config").bind("database", DEFAULTS);

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Responds to the next prefix query with the given keys and values. */
    private void respond(long index, String... keysAndValues) throws InterruptedException {
        TreeMap<String, String> keys = new TreeMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            keys.put("my/config/" + keysAndValues[i], keysAndValues[i + 1]);
        }
        String entries = keys.entrySet().stream()
                .map(each -> "{\"Key\":\"" + each.getKey() + "\",\"Value\":\""
                        + Base64.getEncoder().encodeToString(each.getValue().getBytes(StandardCharsets.UTF_8))
                        + "\",\"ModifyIndex\":" + index
                        + "}")
                .collect(Collectors.joining(","));
        fixture.thread.advance(Duration.ofSeconds(1));
        fixture.server.next().respond(200, index, "[" + entries + "]");
    }

    @Test
    @DisplayName("Individual keys and a single JSON value bind the same way; missing components use defaults")
    void bindsKeysOrJsonAndFillsInDefaults() throws InterruptedException {
        Database expected = new Database("db1", 5432, Duration.ofSeconds(1), List.of("a", "b"), new Pool(8));
        respond(
                1,
                "database/host",
                "db1",
                "database/timeout",
                "1s",
                "database/names",
                "[\"a\",\"b\"]",
                "database/pool/size",
                "8",
                "other",
                "x");
        assertThat(database.current()).isEqualTo(expected);
        respond(2, "database", "{\"host\":\"db2\",\"timeout\":\"1s\",\"names\":[\"a\",\"b\"],\"pool\":{\"size\":8}}");
        await().until(() -> database.current().host().equals("db2"));
        respond(
                3,
                "database",
                "{\"host\":\"db2\",\"timeout\":\"1s\",\"names\":[\"a\",\"b\"],\"pool\":{\"size\":8}}",
                "database/host",
                "db1");
        await().until(() -> database.current().equals(expected));
        respond(4, "database/", "", "databases/host", "x");
        await().until(() -> database.current().equals(DEFAULTS));
    }

    @Test
    @DisplayName("A value that the record's constructor rejects keeps the previous value and is reported with key and"
            + " reason")
    void keepsPreviousValueAndReportsInvalidOne() throws InterruptedException {
        BlockingQueue<PraetorException> problems = new LinkedBlockingQueue<>();
        database.onProblem(problems::add);
        respond(1, "database/port", "1");
        assertThat(database.current().port()).isEqualTo(1);
        respond(2, "database/port", "0");
        assertThat(problems.poll(60, TimeUnit.SECONDS))
                .hasMessage("my/config/database: Database rejected the value: port must not be 0. Keeping the previous"
                        + " values.");
        respond(3, "database/port", "many");
        assertThat(problems.poll(60, TimeUnit.SECONDS))
                .hasMessage("my/config/database: port: expected an integer, got \"many\". Keeping the previous"
                        + " values.");
        assertThat(database.current().port()).isEqualTo(1);
        respond(4, "database/port", "2");
        await().until(() -> database.current().port() == 2);
    }

    @Test
    @DisplayName("bind returns immediately and takes effect when an agent responds")
    void usesDefaultsUntilAnAgentResponds() throws InterruptedException {
        fixture.server.next();
        fixture.thread.advance(Duration.ofSeconds(5));
        assertThat(database.current()).isEqualTo(DEFAULTS);
        respond(1, "database/host", "db1");
        await().until(() -> database.current().host().equals("db1"));
    }

    @Test
    void invalidValueAtStartupNeverYieldsDefaults() throws InterruptedException {
        respond(1, "database/host", "prod-db", "database/port", "54x");
        assertThatThrownBy(database::current).hasMessageContaining("54x");

        fixture.thread.advance(Duration.ofSeconds(10));
        assertThatThrownBy(database::current).isInstanceOf(UnreadableException.class);

        respond(2, "database/host", "prod-db", "database/port", "54");
        await().ignoreExceptions().until(() -> database.current().port() == 54);
    }

    @Test
    void startupDefaultsAreReportedAndEndWhenAnInvalidValueArrives() throws InterruptedException {
        BlockingQueue<PraetorException> problems = new LinkedBlockingQueue<>();
        database.onProblem(problems::add);
        fixture.server.next();
        fixture.thread.advance(Duration.ofSeconds(5));
        assertThat(problems.poll(60, TimeUnit.SECONDS)).isInstanceOf(UnreachableException.class);

        respond(1, "database/host", "prod-db", "database/port", "54x");
        assertThat(problems.poll(60, TimeUnit.SECONDS)).hasMessageContaining("54x");
        assertThatThrownBy(database::current).isInstanceOf(UnreadableException.class);
    }

    @Test
    void ambiguousSpellingsAndBrokenDocumentsAreErrors() throws InterruptedException {
        BlockingQueue<PraetorException> problems = new LinkedBlockingQueue<>();
        database.onProblem(problems::add);
        respond(1, "database/HOST", "a", "database/Host", "b");
        assertThat(problems.poll(60, TimeUnit.SECONDS)).hasMessageContaining("host is set more than once");
        respond(2, "database", "host: a\n  port: 1", "database/port", "2");
        assertThat(problems.poll(60, TimeUnit.SECONDS)).hasMessageContaining("invalid YAML at line 2");
        respond(3, "database", "host=a", "database/port", "2");
        assertThat(problems.poll(60, TimeUnit.SECONDS)).hasMessageContaining("not an object");
        respond(4, "database", "host: a\npool: {size: 2, idle: 1}", "database/pool/size", "3");
        assertThat(problems.poll(60, TimeUnit.SECONDS)).hasMessageContaining("unknown keys [pool.idle]");
        assertThat(database.current().pool()).isEqualTo(new Pool(3));
    }

    @Test
    void bindingsShareOneConnection() throws InterruptedException {
        Watch<Pool> pool = fixture.client.configuration("my/config/").bind("pool", new Pool(1));
        respond(1, "database/host", "db1", "pool/size", "9");
        assertThat(pool.current()).isEqualTo(new Pool(9));
        assertThat(database.current().host()).isEqualTo("db1");
    }
}
