package dev.praetor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.client.http.ClientFixture;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CheckTest {
    private static final Service WEB = Service.named("web").address("::1").port(80);

    @Test
    void networkChecksTargetTheInstance() {
        assertThat(Check.http("health").tls().definition(WEB)).containsEntry("HTTP", "https://[::1]:80/health");
        assertThat(Check.tcp().tls().definition(WEB))
                .containsEntry("TCP", "[::1]:80")
                .containsEntry("TCPUseTLS", true);
        assertThat(Check.grpc("a.B").at("db", 9).definition(WEB)).containsEntry("GRPC", "db:9/a.B");
        assertThat(Check.h2ping().definition(WEB)).containsEntry("H2PINGUseTLS", false);
    }

    @Test
    void otherChecksNeedNoPort() {
        Service worker = Service.named("worker");
        assertThat(Check.docker("db", "pg_isready")
                        .timeout(Duration.ofSeconds(2))
                        .definition(worker))
                .isEqualTo(Map.of(
                        "Name",
                        "Docker",
                        "Interval",
                        "10s",
                        "Timeout",
                        "2s",
                        "DockerContainerID",
                        "db",
                        "Args",
                        List.of("pg_isready")));
        assertThat(Check.osService("W32Time").definition(worker)).containsEntry("OSService", "W32Time");
        assertThat(Check.http("http://host/health").definition(worker)).containsEntry("HTTP", "http://host/health");
    }

    @Test
    void expectationsApplyOnlyToTheirCheckType() {
        assertThat(Check.http("http://host/")
                        .expectStatus(200, 401)
                        .expectBody("UP")
                        .definition(Service.named("web")))
                .containsEntry("ExpectStatus", List.of(200, 401))
                .containsEntry("ExpectBody", "UP");
        assertThatIllegalArgumentException().isThrownBy(() -> Check.http("/").expectStatus());
        assertThatIllegalArgumentException().isThrownBy(() -> Check.http("/").expectStatus(200, 600));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Check.postgres(URI.create("mysql://u:s3cret@host")))
                .withMessageNotContaining("s3cret");
        assertThatThrownBy(() -> Check.tcp().expectStatus(200)).hasMessageContaining("expectStatus");
        assertThatThrownBy(() -> Check.tcp().expectBody("UP")).hasMessageContaining("expectBody");
        assertThatThrownBy(() -> Check.tcp().role(Role.PRIMARY)).hasMessageContaining("role");
    }

    @Test
    void rejectsChecksThatCannotWork() {
        try (ClientFixture fixture = new ClientFixture()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> fixture.client
                            .services()
                            .register(Service.named("web").check(Check.http("/health"))))
                    .withMessage("The HTTP check of web needs a port. Set one with Service.port or Check.at.");
        }
        assertThatIllegalArgumentException().isThrownBy(() -> Check.http("ftp://host/health"));
        assertThatIllegalArgumentException().isThrownBy(() -> Check.tcp().option("Header", new Object()));
        assertThatThrownBy(() -> Check.http("http://host/").tls()).hasMessageContaining("full URL");
        assertThatThrownBy(() -> Check.heartbeat(() -> true).timeout(Duration.ofSeconds(1)))
                .hasMessageContaining("timeout");
    }
}
