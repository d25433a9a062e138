package dev.praetor.cli.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PlainClient;
import dev.praetor.cli.command.RenewedSession;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class ScheduleLockTest {

    /** The timers never run, so the session's own deadline plays no part. */
    @Test
    void isLostWhenTheKeyNamesAnotherSessionOrStaysUnreadable() throws ClientException {
        ManualClock clock = new ManualClock();
        try (FakeAgent agent = new FakeAgent()) {
            agent.respond("PUT /v1/session/create", "{\"ID\":\"s1\"}")
                    .respond("GET /v1/kv/lock", "[{\"LockIndex\":1,\"Flags\":0}]")
                    .respond("PUT /v1/kv/lock", "true");
            ConsulClient client = PlainClient.of(agent.address());
            ScheduleLock lock = new ScheduleLock(
                    new RenewedSession.Context(() -> client, UnaryOperator.identity(), clock, new ManualTimers(clock)),
                    "lock");
            assertThat(lock.tryAcquire()).isTrue();
            for (int round = 0; round < 2; round++) {
                agent.respond("GET /v1/kv/lock", "[{\"Session\":\"s1\"}]");
                assertThat(lock.isHeld()).isTrue();
                agent.respond("GET /v1/kv/lock", 403, "Permission denied");
                assertThatThrownBy(lock::isHeld).hasMessageContaining("Permission denied");
                clock.advance(Duration.ofSeconds(14));
                assertThatThrownBy(lock::isHeld).hasMessageContaining("Permission denied");
            }
            clock.advance(Duration.ofSeconds(1));
            assertThat(lock.isHeld()).isFalse();

            agent.respond("GET /v1/kv/lock", "[{\"Session\":\"s2\"}]");
            assertThat(lock.isHeld()).isFalse();
            agent.respond("GET /v1/kv/lock", 404, "");
            assertThat(lock.isHeld()).isFalse();
        }
    }

    @Test
    void isLostOneTtlAfterTheLastRenewalWithoutAnotherRead() throws ClientException {
        ManualClock clock = new ManualClock();
        ManualTimers timers = new ManualTimers(clock);
        try (FakeAgent agent = new FakeAgent()) {
            agent.respond("PUT /v1/session/create", "{\"ID\":\"s1\"}")
                    .respond("PUT /v1/session/renew/s1", 500, "No cluster leader")
                    .respond("PUT /v1/kv/lock", "true");
            ConsulClient client = PlainClient.of(agent.address());
            ScheduleLock lock = new ScheduleLock(
                    new RenewedSession.Context(() -> client, UnaryOperator.identity(), clock, timers), "lock");
            assertThat(lock.tryAcquire()).isTrue();
            AtomicBoolean stopped = new AtomicBoolean();
            lock.onLoss(() -> stopped.set(true));
            agent.respond("GET /v1/kv/lock", "[{\"Session\":\"s1\"}]");

            timers.advance(Duration.ofSeconds(14));
            assertThat(lock.isHeld()).isTrue();
            timers.advance(Duration.ofSeconds(1));
            assertThat(stopped).isTrue();
            assertThat(lock.isHeld()).isFalse();
        }
    }
}
