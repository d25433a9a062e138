package dev.praetor.server.heartbeat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatRequestBuilder;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.TestServer;
import dev.praetor.server.heartbeat.Fleet.Agent;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeartbeatTokensTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final AgentDetails WEB = Fleet.details("web", 1);
    private static final int GRACE = (int) VerifiedAgents.TOKEN_GRACE.toSeconds();

    /** What a secondary datacenter sees of the primary. */
    enum Primary {
        HEALTHY,
        SLOW,
        SILENT,
        DOWN,
        RATE_LIMITED
    }

    private Primary primary = Primary.HEALTHY;
    private final Fleet fleet = new Fleet(
            Seed.VALUE, new AclSettings(true, false, "deny", false, ROOT, this::throughPrimary, Duration.ofMinutes(1)));
    private ACLToken token;
    private Agent web;

    private TokenResolver throughPrimary(TokenResolver resolver) {
        return new TokenResolver() {
            @Override
            public Permissions of(String secret) {
                return resolver.of(secret);
            }

            @Override
            public @Nullable Reply<Permissions> resolveAsync(String secret) {
                return switch (secret.equals(ROOT) ? Primary.HEALTHY : primary) {
                    case HEALTHY -> resolver.resolveAsync(secret);
                    case SLOW ->
                        Reply.by(task -> fleet.cluster.timers.schedule(Duration.ofSeconds(4), task), () -> of(secret));
                    case SILENT -> new PendingReply<>();
                    case DOWN -> Reply.of(new Permissions(Authorizer.nothing(), Permissions.FALLBACK_ACCESSOR));
                    case RATE_LIMITED -> Reply.failed(new RpcException(ErrorCode.RATE_LIMITED, "rate limit exceeded"));
                };
            }
        };
    }

    @BeforeEach
    void join() {
        token = createToken("web");
        web = fleet.join(WEB, token.secretId(), Fleet.SERVERS);
        fleet.advance(2);
        assertThat(web.admitted).isTrue();
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private <Q, R> R asRoot(Method<Q, R> method, String members) {
        byte[] json = ("{'Token': '" + ROOT + "', " + members + "}")
                .replace('\'', '"')
                .getBytes(UTF_8);
        TestServer.Call<R> call = fleet.servers[fleet.leader()].start(
                method,
                JsonReader.decode(
                        json,
                        method.requestCodec(),
                        JsonMode.STRICT,
                        method.requestCodec().zero()));
        fleet.advance(1);
        return call.value();
    }

    private ACLToken createToken(String node) {
        return asRoot(
                AclMethods.TOKEN_SET,
                "'Create': true, 'ACLToken': {'NodeIdentities': [{'NodeName': '" + node + "', 'Datacenter': 'dc1'}]}");
    }

    private void revoke() {
        asRoot(AclMethods.TOKEN_DELETE, "'TokenID': '" + token.accessorId() + "'");
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "DOWN", "RATE_LIMITED"})
    void agentStaysAliveWhileItsTokenCannotBeVerifiedAndFailsWhenItDies(Primary outage) {

        primary = outage;
        fleet.advance(GRACE + 60);
        assertThat(fleet.everCritical).isEmpty();
        assertThat(web.tokenError).isEmpty();

        web.close();
        fleet.advance(21);
        assertThat(fleet.everCritical).containsExactly("web");
    }

    @ParameterizedTest
    @EnumSource
    void anotherTokenNeitherAttachesNorRemovesNorKeepsAlive(Primary state) {
        String other = createToken("db").secretId();
        primary = state;
        fleet.join(Fleet.details("new", 2), other, Fleet.SERVERS);
        fleet.join(WEB, other, Fleet.SERVERS).leave();
        fleet.join(WEB, other, Fleet.SERVERS).omitsSecret = true;
        fleet.join(WEB, other, Fleet.SERVERS);
        fleet.advance(60);
        assertThat(fleet.health("new")).isEqualTo("absent");
        assertThat(fleet.health("web")).isEqualTo("passing");
        assertThat(web.tokenError).isEmpty();

        web.close();
        fleet.advance(21);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @ParameterizedTest
    @EnumSource(names = {"HEALTHY", "SLOW"})
    void revokedAgentIsWarnedAndFailsAfterTheGracePeriod(Primary state) {
        primary = state;
        revoke();
        fleet.advance(GRACE - 20);
        assertThat(web.tokenError).isEqualTo("ACL not found");
        assertThat(fleet.everCritical).isEmpty();
        fleet.advance(50);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "allow", "unknown"})
    void neitherAnotherBadTokenNorAnOutageExtendsTheGracePeriod(String next) {
        web.token = next;
        fleet.advance(GRACE / 2);
        web.token = "another";
        primary = Primary.SILENT;
        fleet.advance(GRACE / 2 - 20);
        assertThat(fleet.everCritical).isEmpty();
        fleet.advance(50);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "DOWN", "RATE_LIMITED"})
    void agentOutlivesARestartOfEveryServerWhileItsTokenCannotBeVerified(Primary outage) {
        primary = outage;
        fleet.kill(web.server());
        int killed = web.server();
        fleet.advance(40);
        fleet.start(killed);
        fleet.advance(5);
        fleet.restartAll(5);
        fleet.advance(60);
        assertThat(fleet.everCritical).isEmpty();
        assertThat(web.admitted).isTrue();
    }

    /** Returns whether a server that has never seen the agent rejects a heartbeat. */
    private boolean isRejectedElsewhere(HeartbeatRequestBuilder request) {
        TestServer.Call<HeartbeatResponse> call =
                fleet.servers[(web.server() + 1) % 3].start(HeartbeatMethods.HEARTBEAT, request.build());
        fleet.advance(1);
        return call.failed();
    }

    @Test
    void voucherCoversOnlyItsOwnNodeProcessAndTokenUntilARejection() {
        AgentDetails db = Fleet.details("db", 2);
        fleet.join(db, createToken("db").secretId(), Fleet.SERVERS);
        fleet.advance(2);
        primary = Primary.DOWN;
        HeartbeatRequest vouched = web.lastRequest;
        Supplier<HeartbeatRequestBuilder> copy = () -> HeartbeatRequestBuilder.from(vouched);
        assertThat(isRejectedElsewhere(copy.get().agent(db))).isTrue();
        assertThat(isRejectedElsewhere(copy.get().processSecret("other"))).isTrue();
        assertThat(isRejectedElsewhere(copy.get().writeRequest(new WriteRequest("other"))))
                .isTrue();
        assertThat(isRejectedElsewhere(copy.get().voucher("0".repeat(64)))).isTrue();
        assertThat(isRejectedElsewhere(copy.get())).isFalse();

        primary = Primary.HEALTHY;
        revoke();
        assertThat(isRejectedElsewhere(copy.get())).isTrue();
        primary = Primary.DOWN;
        assertThat(isRejectedElsewhere(copy.get())).isTrue();
    }

    @Test
    void validTokenEndsTheGracePeriod() {
        revoke();
        fleet.advance(60);
        web.token = createToken("web").secretId();
        fleet.advance(GRACE + 60);
        assertThat(web.tokenError).isEmpty();
        assertThat(fleet.everCritical).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revokedTokenIsWorthNothingToAnotherProcess(boolean omitsSecret) {
        revoke();
        Agent leaver = fleet.join(WEB, token.secretId(), Fleet.SERVERS);
        leaver.omitsSecret = omitsSecret;
        leaver.leave();
        fleet.join(WEB, token.secretId(), Fleet.SERVERS).omitsSecret = omitsSecret;
        fleet.advance(60);
        assertThat(leaver.error).contains(omitsSecret ? "no process secret" : "ACL not found");
        assertThat(fleet.health("web")).isEqualTo("passing");

        web.close();
        fleet.advance(21);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void failedAgentCannotReturnWithARevokedToken() {
        revoke();
        web.frozen = true;
        fleet.advance(25);
        web.frozen = false;
        fleet.advance(30);
        assertThat(web.error).contains("ACL not found");
        assertThat(fleet.health("web")).isEqualTo("critical");
    }
}
