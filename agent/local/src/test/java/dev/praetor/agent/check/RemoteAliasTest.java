package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Covers semantics.md 5.5. */
class RemoteAliasTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final LocalState state = new LocalState();
    private final List<Long> indexes = new ArrayList<>();
    private final LocalCheck check = CheckTypes.local("\"AliasNode\":\"far\",\"AliasService\":\"web\"");
    private PendingReply<RpcResponse<IndexedHealthChecks>> pending = new PendingReply<>();
    private int cancelled;
    private boolean leaderless;
    private String defaultToken = "old";
    private final RemoteAlias alias = new RemoteAlias(
            check,
            new Catalog(),
            () -> defaultToken,
            "dc1",
            new CheckResultWriter(state, clock, false),
            clock,
            timers,
            new Random(1));

    /** Blocks check queries and returns a node without services. */
    private final class Catalog implements Router {
        @Override
        @SuppressWarnings("unchecked") // the method determines the response type
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            NodeSpecificRequest nodeRequest = (NodeSpecificRequest) request;
            assertThat(nodeRequest.node()).isEqualTo("far");
            if (leaderless && !nodeRequest.options().allowStale()) {
                return Reply.failed(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"));
            }
            if (method.equals(HealthMethods.NODE_CHECKS)) {
                indexes.add(nodeRequest.options().minQueryIndex());
                pending = new PendingReply<>(() -> cancelled++);
                return (Reply<RpcResponse<R>>) (Reply<?>) pending;
            }
            NodeServices services =
                    new NodeServices(new NodeBuilder().node("far").build(), Map.of());
            return (Reply<RpcResponse<R>>) (Reply<?>) Reply.of(new RpcResponse<>(
                    new IndexedNodeServices(services, new QueryMetaBuilder().build()), Encodings.NONE));
        }
    }

    RemoteAliasTest() {
        state.update(snapshot -> snapshot.with(check));
        alias.start();
    }

    private void respond(long index, HealthCheck... checks) {
        pending.succeed(new RpcResponse<>(
                new IndexedHealthChecks(
                        List.of(checks), new QueryMetaBuilder().index(index).build()),
                Encodings.NONE));
    }

    private static HealthCheck web(String status) {
        return new HealthCheckBuilder()
                .checkId("c")
                .name("c")
                .serviceId("web")
                .status(status)
                .output("o")
                .build();
    }

    private String statusAndOutput() {
        LocalCheck current = state.snapshot().checks().get("x");
        return current.check().status() + " " + current.check().output();
    }

    @Test
    void watchesTheRemoteNodeWithBlockingQueries() {
        respond(7, web("passing"));
        assertThat(statusAndOutput()).isEqualTo("passing All checks passing.");
        timers.advance(Duration.ofSeconds(1));
        respond(9, web("critical"));
        assertThat(statusAndOutput()).isEqualTo("critical Aliased check \"c\" failing: o");
        timers.advance(Duration.ofSeconds(1));
        assertThat(indexes).containsExactly(0L, 7L, 9L);
    }

    @Test
    void followsAFailureAndItsRecoveryWithoutWaitingButPacesFurtherChanges() {
        respond(7, web("passing"));
        timers.advance(Duration.ZERO);
        assertThat(indexes).containsExactly(0L, 7L);

        timers.advance(Duration.ofSeconds(30));
        respond(8, web("critical"));
        timers.advance(Duration.ZERO);
        respond(9, web("passing"));
        assertThat(statusAndOutput()).startsWith("passing");

        timers.advance(Duration.ofMillis(999));
        assertThat(indexes).containsExactly(0L, 7L, 8L);
        timers.advance(Duration.ofMillis(1));
        assertThat(indexes).containsExactly(0L, 7L, 8L, 9L);
    }

    @Test
    void restartsWhenTheIndexGoesBackward() {
        respond(7, web("passing"));
        timers.advance(Duration.ofSeconds(1));
        respond(3, web("passing"));
        timers.advance(Duration.ofSeconds(1));
        assertThat(indexes).containsExactly(0L, 7L, 0L);
    }

    @Test
    void mirrorsTheNodeButNotItsOtherServices() {
        respond(
                7,
                web("passing"),
                HealthCheckBuilder.from(web("critical")).serviceId("db").build());
        assertThat(statusAndOutput()).isEqualTo("passing All checks passing.");
        timers.advance(Duration.ofSeconds(1));
        respond(
                8,
                web("passing"),
                HealthCheckBuilder.from(web("critical")).serviceId("").build());
        assertThat(statusAndOutput()).startsWith("critical ");
    }

    @Test
    void detectsAMissingService() {
        respond(7);
        assertThat(statusAndOutput()).isEqualTo("critical Service web could not be found on node far");
    }

    @Test
    void backsOffAfterFailures() {
        pending.fail(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"));
        timers.advance(Duration.ofMillis(1_500));
        assertThat(indexes).hasSize(2);
        pending.fail(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"));
        assertThat(statusAndOutput()).startsWith("critical ").contains("No cluster leader");
        timers.advance(Duration.ofMillis(1_900));
        assertThat(indexes).hasSize(2);
        timers.advance(Duration.ofMillis(1_100));
        assertThat(indexes).hasSize(3);
    }

    @Test
    void stopCancelsThePendingQuery() {
        alias.stop();
        assertThat(cancelled).isEqualTo(1);
        timers.advance(Duration.ofMinutes(1));
        assertThat(indexes).hasSize(1);
    }

    @Test
    void keepsItsStatusWhenTheDefaultTokenIsRotated() {
        respond(7, web("passing"));
        timers.advance(Duration.ofSeconds(1));
        defaultToken = "new";
        pending.fail(RpcException.received("ACL not found"));
        assertThat(statusAndOutput()).isEqualTo("passing All checks passing.");
        assertThat(indexes).containsExactly(0L, 7L, 7L);
    }

    @Test
    void keepsItsStatusWithoutALeader() {
        respond(7, web("passing"));
        leaderless = true;
        timers.advance(Duration.ofMinutes(1));
        assertThat(statusAndOutput()).isEqualTo("passing All checks passing.");
    }

    @Test
    void keepsItsStatusThroughSingleFailures() {
        for (int round = 0; round < 2; round++) {
            respond(7, web("passing"));
            timers.advance(Duration.ofSeconds(1));
            pending.fail(RpcException.received("rpc error making call: EOF"));
            assertThat(statusAndOutput()).isEqualTo("passing All checks passing.");
            timers.advance(Duration.ofSeconds(2));
        }
    }

    @Test
    void aDenialFailsItAtOnce() {
        respond(7, web("passing"));
        timers.advance(Duration.ofSeconds(1));
        pending.fail(RpcException.received("ACL not found"));
        assertThat(statusAndOutput()).startsWith("critical ").contains("ACL not found");
    }
}
