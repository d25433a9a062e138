package dev.praetor.testing;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.client.PraetorClient;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@PraetorTest(property = {"test.port", "test.address=127.0.0.1:{port}"})
class PraetorServerTest {

    @Test
    void excludesInstanceAfterTtlExpires(PraetorServer server, PraetorClient client) {
        server.register("web", 8080, Duration.ofSeconds(10));
        assertThat(server).hasHealthyService("web");
        assertThat(client.services().instances("web")).hasSize(1);
        server.clock().advance(Duration.ofSeconds(11));
        assertThat(server).within(Duration.ZERO).hasNoHealthyService("web").hasService("web");
        assertThat(client.services().instances("web")).isEmpty();
    }

    @Test
    void startsEmpty(PraetorServer server, PraetorClient client, URI uri) {
        assertThat(server).hasNoService("web").hasNoKey("a");
        client.keys().put("a", "1");
        assertThat(server.client()).isSameAs(client);
        assertThat(uri).isEqualTo(server.uri());
        assertThat(uri.getPort()).isEqualTo(server.getMappedPort(8500)).isEqualTo(server.getHttpPort());
    }

    @Test
    void startsEmptyAgain(PraetorServer server, PraetorClient client) {
        assertThat(server).hasNoKey("a");
        client.keys().put("a", "1");
    }

    @Test
    void setsSystemProperties(URI uri) {
        assertThat(System.getProperty("test.port")).isEqualTo(Integer.toString(uri.getPort()));
        assertThat(System.getProperty("test.address")).isEqualTo(uri.getAuthority());
    }

    @Test
    void failedAssertionShowsActualState(PraetorServer server, PraetorClient client) {
        server.register("web", 8080, Duration.ofSeconds(10));
        client.keys().put("app/colour", "blue");
        ServerAssert immediate = assertThat(server).within(Duration.ZERO);
        assertThatThrownBy(() -> immediate.hasHealthyService("orders"))
                .isInstanceOf(AssertionError.class)
                .hasMessage("the service orders has no healthy instance. Registered instances:\n"
                        + "  consul: consul at port 8300 is passing\n"
                        + "  web: web-8080 at port 8080 is passing");
        assertThatThrownBy(() -> immediate.hasKey("app/colour", "red"))
                .hasMessage("the key app/colour is not \"red\". Keys under \"app/\": {app/colour=blue}");
    }

    @Test
    void runsCommands(PraetorServer server) {
        assertThat(server.run("kv put 'with space' \"1 2\"")).contains("Success");
        assertThat(server).hasKey("with space", "1 2");
        assertThatThrownBy(() -> server.run("kv get missing"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("kv get missing")
                .hasMessageContaining("No key exists at: missing");
    }

    @Nested
    class Inside {

        @Test
        void sharesTheServer(PraetorServer server, URI uri) {
            assertThat(System.getProperty("test.port")).isEqualTo(Integer.toString(uri.getPort()));
            assertThat(server).hasNoKey("a");
        }
    }

    @Test
    void rejectsLateSettingsAndInvalidArguments(PraetorServer server) {
        assertThatThrownBy(() -> server.withConsulCommand("kv put a 1"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("already running");
        assertThatThrownBy(() -> server.getMappedPort(8600)).hasMessageContaining("8600");
        assertThatThrownBy(() -> server.clock().advance(Duration.ofSeconds(-1))).hasMessageContaining("PT-1S");
    }
}
