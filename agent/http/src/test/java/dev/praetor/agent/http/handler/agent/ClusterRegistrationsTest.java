package dev.praetor.agent.http.handler.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.definition.ServiceDefinitionBuilder;
import dev.praetor.agent.http.HttpError;
import dev.praetor.base.go.GoAddress;
import dev.praetor.model.request.WriteRequest;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterRegistrationsTest {

    /** @param caller empty for a Unix socket */
    private static String published(ServiceDefinitionBuilder definition, String caller, String server) {
        return Objects.requireNonNull(ClusterRegistrations.ofService(
                                definition.name("web").build(),
                                GoAddress.parse(caller),
                                server,
                                false,
                                null,
                                new WriteRequest(""))
                        .service())
                .address();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 10.0.3.7, 10.0.0.1, 10.0.3.7",
        "'', 10.0.0.1, 10.0.0.1, 10.0.0.1",
        "10.0.3.7, 127.0.0.1, 10.0.0.1, 10.0.3.7",
        "db.example, '', 10.0.0.1, db.example",
        "'', 127.0.0.2, 127.0.0.1, 127.0.0.2",
        "'', '', 127.0.0.1, 127.0.0.1",
        "localhost, ::1, ::1, localhost"
    })
    void publishesAnAddressThatClientsCanReach(String defined, String caller, String server, String expected) {
        assertThat(published(new ServiceDefinitionBuilder().address(defined), caller, server))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 127.0.0.1",
        "'', ::1",
        "'', ''",
        "'', 0.0.0.0",
        "127.0.0.9, 127.0.0.1",
        "::1, 10.0.3.7",
        "LocalHost, ::1"
    })
    void rejectsAnAddressThatMeansThisMachine(String defined, String caller) {
        assertThatThrownBy(() -> published(new ServiceDefinitionBuilder().address(defined), caller, "10.0.0.1"))
                .isInstanceOfSatisfying(
                        HttpError.class, error -> assertThat(error.status()).isEqualTo(400))
                .hasMessageContainingAll("Address", "10.0.0.1", "config files");
    }

    @Test
    void rejectsAUnixSocket() {
        assertThatThrownBy(() ->
                        published(new ServiceDefinitionBuilder().socketPath("/run/web.sock"), "10.0.3.7", "10.0.0.1"))
                .hasMessage("A service on a Unix socket (SocketPath) needs a local agent");
    }
}
