package dev.praetor.rpc.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConnectionSlotsTest {

    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private final HeapPool memory = HeapPool.of(HeapShare.RPC_CONNECTIONS, 20 * 1024);
    private final ConnectionSlots slots = new ConnectionSlots(memory);

    @Test
    void onlyServersMayExceedTheMemoryLimit() {
        ConnectionSlots.Slot first = slots.newSlot(0, false);
        ConnectionSlots.Slot second = slots.newSlot(0, false);
        ConnectionSlots.Slot server = slots.newSlot(0, true);
        assertThat(first.open(ADDRESS)).isNull();
        assertThat(first.startTls()).isNull();

        assertThat(second.open(ADDRESS)).contains("the limit of 20480 bytes", "-Xmx");
        assertThat(server.open(ADDRESS)).isNull();
        assertThat(server.startTls()).isNull();

        first.handToGrpc();
        List.of(first, second, server).forEach(ConnectionSlots.Slot::close);
        assertThat(memory.reserved()).isZero();
        assertThat(slots.of(ADDRESS)).isZero();
    }

    /** A handshake may finish just after its connection has closed. */
    @Test
    void aClosedSlotTakesNothing() {
        ConnectionSlots.Slot closed = slots.newSlot(1, false);
        assertThat(closed.open(ADDRESS)).isNull();
        closed.close();

        closed.startTls();
        closed.moveTo("web1");

        assertThat(memory.reserved()).isZero();
        assertThat(slots.newSlot(1, false).moveTo("web1")).isNull();
    }
}
