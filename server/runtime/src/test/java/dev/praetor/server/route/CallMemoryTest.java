package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.model.agentless.CheckHeartbeatCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.delivery.CallBodies;
import org.junit.jupiter.api.Test;

/** The memory limit for RPC requests in progress. */
class CallMemoryTest {

    private static final QueryOptions BLOCKING =
            new QueryOptionsBuilder().minQueryIndex(1).build();

    private final CallMemory memory = new CallMemory(100_000);

    private Reply<String> park(long bytes, Reply<String> call) {
        return memory.run(bytes, BLOCKING, () -> call);
    }

    @Test
    void rejectsBlockingQueriesOverTheLimitButServesSmallRequests() {
        // The last one overdraws the pool.
        for (int query = 0; query < 51; query++) {
            park(2_000, new PendingReply<>());
        }
        assertThatThrownBy(() -> park(2_000, new PendingReply<>()))
                .isInstanceOf(MemoryLimitException.class)
                .hasMessageContainingAll("rate limit exceeded, try again later", "100000 bytes");
        assertThatThrownBy(() -> memory.run(40_000, null, () -> Reply.of("large")))
                .isInstanceOf(MemoryLimitException.class);

        Reply<String> small = Reply.of("small");
        assertThat(memory.run(2_000, null, () -> small)).isSameAs(small);
    }

    @Test
    void servesAHeartbeatWithAFullOutputAtTheLimit() {
        park(100_000, new PendingReply<>());
        CheckHeartbeat beat =
                new CheckHeartbeat("dc1", "service:web", "passing", "x".repeat(4096), new WriteRequest("token"));
        MsgpackWriter out = new MsgpackWriter();
        out.value(beat, CheckHeartbeatCodec.INSTANCE);
        DecodeBudget decoded = DecodeBudget.forRequest();
        CallBodies.decode(out.toByteArray(), CheckHeartbeatCodec.INSTANCE, decoded);

        Reply<String> accepted = Reply.of("accepted");
        assertThat(memory.run(decoded.spent(), null, () -> accepted)).isSameAs(accepted);
    }

    @Test
    void releasesTheMemoryHoweverTheCallEnds() {
        PendingReply<String> completed = new PendingReply<>();
        park(100_000, completed);
        completed.succeed("done");
        park(100_000, new PendingReply<>()).cancel();
        memory.run(100_000, null, () -> {
            throw new RpcException("rejected");
        });

        park(100_000, new PendingReply<>());
        assertThatThrownBy(() -> park(4_000, new PendingReply<>())).isInstanceOf(MemoryLimitException.class);
    }

    @Test
    void silentDatacentersLeaveRoomForOtherCalls() throws Exception {
        for (int query = 0; query < 100; query++) {
            memory.forward("dc2", 2_000, BLOCKING, PendingReply::new);
            memory.forward("dc3", 2_000, null, PendingReply::new);
        }
        assertThatThrownBy(() ->
                        memory.forward("dc3", 2_000, null, () -> Reply.of("ok")).await())
                .hasMessageEndingWith("too many requests are waiting for datacenter \"dc3\"");
        assertThat(memory.forward("dc2", 2_000, null, () -> Reply.of("ok")).await())
                .isEqualTo("ok");
        assertThat(memory.forward("dc4", 2_000, BLOCKING, () -> Reply.of("ok")).await())
                .isEqualTo("ok");
        assertThat(park(50_000, Reply.of("ok")).await()).isEqualTo("ok");
    }
}
