package dev.praetor.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PortBudgetTest {

    private final PortBudget budget = new PortBudget(GrpcLimits.DEFAULT.withMemory(8000));

    @Test
    void oneAddressLeavesRoomForOthers() {
        assertThat(budget.connect("a", 3000)).isNull();
        assertThat(budget.reserve("a", 1, true).message()).contains("calls from a may hold 3000 bytes");
        assertThat(budget.connect("b", 3000)).isNull();
        assertThat(budget.connect("c", 1).message()).contains("all calls may hold 6000 bytes");
        budget.disconnect("a", 3000);
        assertThat(budget.connect("c", 1)).isNull();
    }

    @Test
    void acceptedCallsHaveRoomForResponses() {
        budget.connect("a", 3000);
        budget.connect("b", 3000);
        assertThat(budget.retain("a", new byte[1000])).isNull();
        assertThat(budget.retain("a", new byte[1])).isNotNull();
    }

    @Test
    void aResponseForManyClientsCountsOnce() {
        byte[] snapshot = new byte[3000];
        for (int client = 0; client < 1000; client++) {
            assertThat(budget.retain("client" + client, snapshot)).isNull();
        }
        for (int client = 0; client < 1000; client++) {
            assertThat(budget.used()).isEqualTo(3000);
            budget.release("client" + client, snapshot);
        }
        assertThat(budget.used()).isZero();
    }
}
