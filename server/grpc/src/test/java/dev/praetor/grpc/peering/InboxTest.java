package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import org.junit.jupiter.api.Test;

class InboxTest {

    private final Inbox inbox = new Inbox(new ManualClock());
    private final byte[] large = new byte[(int) Inbox.MAX_BYTES_BEFORE_SESSION + 1];

    @Test
    void buffersLittleForAnUnauthenticatedStream() {
        inbox.message(large);

        assertThat(inbox.poll()).isNull();
        assertThat(inbox.end()).extracting(Status::code).isEqualTo(Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void buffersMoreOnceTheSessionHasStarted() {
        inbox.onNews(() -> {});
        inbox.message(large);

        assertThat(inbox.poll()).isSameAs(large);
    }
}
