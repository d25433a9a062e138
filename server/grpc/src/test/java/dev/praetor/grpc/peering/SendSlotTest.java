package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SendSlotTest {

    private final AtomicInteger retries = new AtomicInteger();
    private final SendSlot slot = new SendSlot(retries::incrementAndGet);

    @Test
    void notifiesTheSenderOnlyAfterAFailedAttempt() {
        assertThat(slot.take()).isTrue();
        slot.release();
        assertThat(retries).hasValue(0);

        assertThat(slot.take()).isTrue();
        assertThat(slot.take()).isFalse();
        assertThat(slot.take()).isFalse();
        slot.release();
        assertThat(retries).hasValue(1);
        assertThat(slot.take()).isTrue();
    }
}
