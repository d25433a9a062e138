package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.StateSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower whose state lags behind that of the leader. */
class FollowerTokenResolverTest {

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    private final List<Outcome<Permissions>> outcomes = new ArrayList<>();
    private StateSnapshot replicated = acl.state();
    private boolean isFollower = true;
    private boolean isRepairing;
    private String leaderError = "";

    private final FollowerTokenResolver resolver = new FollowerTokenResolver(
            new StateTokenResolver(() -> replicated, acl.server.clock, "dc1", false),
            new FollowerTokenResolver.Leader() {
                @Override
                public boolean isLocal() {
                    return !isFollower;
                }

                @Override
                public boolean isRepairing() {
                    return isRepairing;
                }

                @Override
                public Reply<?> find(String secret) {
                    if (!leaderError.isEmpty()) {
                        return Reply.failed(RpcException.received(leaderError));
                    }
                    return StateTokenResolver.has(acl.state(), secret)
                            ? Reply.done()
                            : Reply.failed(new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found"));
                }
            },
            acl.server.timers);

    @Test
    void waitsUntilANewTokenIsReplicated() {
        resolver.resolveAsync(acl.secret("key 'k' { policy = 'read' }")).whenDone(outcomes::add);
        acl.server.advance(Duration.ofMillis(20));
        assertThat(outcomes).isEmpty();
        replicated = acl.state();
        acl.server.advance(Duration.ofMillis(20));
        assertThat(((Outcome.Success<Permissions>) outcomes.getFirst()).value().allows(Resource.KEY, Access.READ, "k"))
                .isTrue();
    }

    @Test
    void deniesAnUnknownTokenWithoutWaiting() {
        resolver.resolveAsync("unknown").whenDone(outcomes::add);
        assertThat(((Outcome.Failure<Permissions>) outcomes.getFirst()).cause()).hasMessage("ACL not found");
    }

    @Test
    void doesNotDenyAValidTokenDuringARepair() {
        isRepairing = true;
        resolver.resolveAsync(acl.secret("")).whenDone(outcomes::add);
        acl.server.advance(Duration.ofSeconds(3));

        assertThat(((Outcome.Failure<Permissions>) outcomes.getFirst()).cause()).hasMessageEndingWith("being repaired");
    }

    @Test
    void queriesTheLeaderOnlyForMissingTokens() {
        assertThat(resolver.resolveAsync("")).isNull();
        assertThat(resolver.resolveAsync(AclServer.ROOT)).isNull();
        isFollower = false;
        assertThat(resolver.resolveAsync("unknown")).isNull();
    }

    @Test
    void boundsTheNumberAndDurationOfWaits() {
        String secret = acl.secret("");
        for (int count = 0; count < FollowerTokenResolver.MAX_LOOKUPS; count++) {
            resolver.resolveAsync(secret).whenDone(outcomes::add);
        }
        assertThat(errorOf(secret)).isEqualTo(ErrorCode.TOKEN_UNVERIFIED);
        acl.server.advance(Duration.ofSeconds(3));
        assertThat(outcomes).hasSize(FollowerTokenResolver.MAX_LOOKUPS).allMatch(Outcome.Failure.class::isInstance);
        assertThat(ErrorCode.of(((Outcome.Failure<Permissions>) outcomes.getFirst()).cause()))
                .as("a token that the leader knows is not denied")
                .isEqualTo(ErrorCode.NO_LEADER);
        assertThat(resolver.resolveAsync(secret)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"No cluster leader", "i/o deadline reached", "RPC rate limit exceeded"})
    void doesNotDenyATokenWithoutTheLeadersResponse(String error) {
        leaderError = error;
        assertThat(errorOf(acl.secret(""))).isEqualTo(ErrorCode.TOKEN_UNVERIFIED);
        for (int count = 0; count < FollowerTokenResolver.MAX_LOOKUPS; count++) {
            assertThat(errorOf("unknown")).isEqualTo(ErrorCode.TOKEN_UNVERIFIED);
        }
        leaderError = "";
        assertThat(errorOf("unknown")).isEqualTo(ErrorCode.TOKEN_NOT_FOUND);
    }

    private ErrorCode errorOf(String secret) {
        List<Outcome<Permissions>> done = new ArrayList<>();
        resolver.resolve(secret).whenDone(done::add);
        return ErrorCode.of(((Outcome.Failure<Permissions>) done.getFirst()).cause());
    }
}
