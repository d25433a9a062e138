package dev.praetor.server.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.SessionRules;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sessions and locks through the router (semantics.md sections 2 and 3). */
class SessionServiceTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static SessionBuilder session() {
        return new SessionBuilder()
                .node(TestServer.NODE)
                .lockDelay(Duration.ofSeconds(15))
                .nodeChecks(List.of(HealthCheck.SERF_HEALTH));
    }

    private static SessionRequest create(Session session) {
        return new SessionRequest("", "create", session, TestServer.NO_TOKEN);
    }

    private String createSession(SessionBuilder session) {
        return server.call(SessionMethods.APPLY, create(session.build()));
    }

    private void destroy(String id) {
        server.call(
                SessionMethods.APPLY,
                new SessionRequest("", "destroy", new SessionBuilder().id(id).build(), TestServer.NO_TOKEN));
    }

    private IndexedSessions info(String id) {
        return server.call(SessionMethods.GET, new SessionSpecificRequest("", id, "", TestServer.DEFAULT));
    }

    private boolean exists(String id) {
        return info(id).sessions() != null;
    }

    private boolean renew(String id) {
        IndexedSessions renewed =
                server.call(SessionMethods.RENEW, new SessionSpecificRequest("", id, "", TestServer.DEFAULT));
        return renewed.sessions() != null;
    }

    @Test
    void newSessionHasAUniqueIdAndTheDefaultBehavior() {
        String first = createSession(session());
        String second = createSession(session());
        assertThat(first).hasSize(36).isNotEqualTo(second);
        assertThat(info(first).sessions()).singleElement().satisfies(found -> {
            assertThat(found.behavior()).isEqualTo("release");
            assertThat(found.node()).isEqualTo(TestServer.NODE);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        9s     | Invalid Session TTL '9000000000', must be between [10s=24h0m0s]
        86401s | Invalid Session TTL '86401000000000', must be between [10s=24h0m0s]
        -15s   | Invalid Session TTL '-15000000000', must be between [10s=24h0m0s]
        soon   | Session TTL 'soon' invalid: time: invalid duration "soon"
        30     | Session TTL '30' invalid: time: missing unit in duration "30"
        """)
    void rejectsInvalidTtls(String ttl, String message) { // http-api.md row 87
        assertThat(server.rejection(
                        SessionMethods.APPLY, create(session().ttl(ttl).build())))
                .isEqualTo(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10s", "24h", "0s", "", "15.0s"})
    void storesValidTtlsAsWritten(String ttl) { // row 3.2
        assertThat(info(createSession(session().ttl(ttl))).sessions())
                .singleElement()
                .satisfies(found -> assertThat(found.ttl()).isEqualTo(ttl));
    }

    @Test
    void rejectsInvalidBehaviorNodeAndChecks() { // http-api.md row 87
        assertThat(server.rejection(
                        SessionMethods.APPLY,
                        create(session().behavior("Delete").build())))
                .isEqualTo("Invalid Behavior setting 'Delete'");
        assertThat(server.rejection(
                        SessionMethods.APPLY, create(session().node("").build())))
                .isEqualTo("Must provide Node");
        assertThat(server.rejection(
                        SessionMethods.APPLY, create(session().node("nobody").build())))
                .isEqualTo("apply failed: Missing node registration");
        assertThat(server.rejection(
                        SessionMethods.APPLY,
                        create(session().nodeChecks(List.of("nope")).build())))
                .isEqualTo("apply failed: Missing check 'nope' registration");
    }

    @Test
    void destroyingAMissingSessionWritesNothing() { // row 3.5
        long index = server.node.consensus().snapshot().index();
        destroy("11111111-1111-1111-1111-111111111111");
        assertThat(server.node.consensus().snapshot().index()).isEqualTo(index);
    }

    @Test
    void expiresAtExactlyTwiceTheTtl() { // row 3.2
        String id = createSession(session().ttl("10s"));
        server.advance(Duration.ofSeconds(20).minusMillis(1));
        assertThat(exists(id)).isTrue();
        server.advance(Duration.ofMillis(1));
        assertThat(exists(id)).isFalse();
    }

    @Test
    void renewalResetsTheTtlWithoutChangingTheIndex() { // rows 3.2, 3.5
        String id = createSession(session().ttl("10s"));
        long index = info(id).meta().index();
        for (int round = 0; round < 5; round++) {
            server.advance(Duration.ofSeconds(19));
            assertThat(renew(id)).isTrue();
        }
        assertThat(info(id).meta().index()).isEqualTo(index);
        server.advance(Duration.ofSeconds(20));
        assertThat(exists(id)).isFalse();
        assertThat(renew(id)).isFalse();
    }

    @Test
    void sessionWithoutTtlNeverExpires() { // row 3.2
        String id = createSession(session().ttl("0s"));
        server.advance(Duration.ofHours(50));
        assertThat(exists(id)).isTrue();
        assertThat(renew(id)).isTrue();
    }

    @Test
    void lateTimerLeavesTimeToRenew() { // ARCHITECTURE.md section 3
        String id = createSession(session().ttl("10s"));
        server.clock.advance(Duration.ofMinutes(5));
        server.advance(Duration.ZERO);
        assertThat(exists(id)).isTrue();
        assertThat(renew(id)).isTrue();
        server.advance(Duration.ofSeconds(19));
        assertThat(exists(id)).isTrue();
        server.advance(Duration.ofSeconds(1));
        assertThat(exists(id)).isFalse();
    }

    @Test
    void lateTimerExpiresAnUnrenewedSession() {
        String id = createSession(session().ttl("10s"));
        server.clock.advance(Duration.ofMinutes(5));
        server.advance(Duration.ofSeconds(3));
        assertThat(exists(id)).isFalse();
    }

    @Test
    void expiryWakesBlockingQueries() { // row 3.4
        String id = createSession(session().ttl("10s"));
        QueryOptions blocking = TestServer.blocking(info(id).meta().index());
        TestServer.Call<IndexedSessions> call =
                server.start(SessionMethods.GET, new SessionSpecificRequest("", id, "", blocking));
        server.advance(Duration.ofSeconds(20));
        assertThat(call.value().sessions()).isNull();
    }

    @Test
    void sessionInvalidationStartsTheLockDelay() { // rows 2.6, 2.9
        String holder = createSession(session());
        String other = createSession(session());
        assertThat(server.key("lock", "leader", "1", holder)).isTrue();
        destroy(holder);
        assertThat(server.key("lock", "leader", "2", other)).isFalse();
        assertThat(server.key("lock", "leader", "2", "gone")).isFalse();
        server.advance(Duration.ofSeconds(15).minusMillis(1));
        assertThat(server.key("lock", "leader", "2", other)).isFalse();
        server.advance(Duration.ofMillis(1));
        assertThat(server.key("lock", "leader", "2", other)).isTrue();
    }

    @Test
    void aReleasedLockIsNotDelayed() { // row 2.9
        String holder = createSession(session());
        String other = createSession(session());
        server.key("lock", "leader", "1", holder);
        assertThat(server.key("unlock", "leader", "1", holder)).isTrue();
        destroy(holder);
        assertThat(server.key("lock", "leader", "2", other)).isTrue();
    }

    @Test
    void lockDelayIsClampedBetweenZeroAndAMinute() { // row 2.9
        String holder = createSession(session().lockDelay(Duration.ofHours(2)));
        String none = createSession(session().lockDelay(Duration.ofSeconds(-5)));
        String other = createSession(session());
        server.key("lock", "long", "1", holder);
        server.key("lock", "none", "1", none);
        destroy(holder);
        destroy(none);
        assertThat(server.key("lock", "none", "2", other)).isTrue();
        server.advance(Duration.ofSeconds(59));
        assertThat(server.key("lock", "long", "2", other)).isFalse();
        server.advance(Duration.ofSeconds(1));
        assertThat(server.key("lock", "long", "2", other)).isTrue();
    }

    @Test
    void normalizesChecksLikeAnAgent() { // row 3.1
        assertThat(normalized(List.of("serfHealth"), List.of("serfHealth"))).isEqualTo("null [serfHealth]");
        assertThat(normalized(List.of("serfHealth"), List.of())).isEqualTo("null []");
        assertThat(normalized(List.of(), List.of("serfHealth"))).isEqualTo("null []");
        assertThat(normalized(List.of("mem"), List.of("serfHealth"))).isEqualTo("[mem] [serfHealth]");
        assertThat(normalized(List.of("mem"), List.of())).isEqualTo("null []");
        assertThat(normalized(List.of("serfHealth"), List.of("mem", "disk"))).isEqualTo("null [mem, disk]");
        assertThat(normalized(List.of("mem"), List.of("disk"))).isEqualTo("[mem] [disk]");
    }

    @Test
    void limitsAStoredTtlToOneDay() {
        assertThat(SessionRules.ttl(new SessionBuilder().ttl("23h").build())).isEqualTo(Duration.ofHours(23));
        assertThat(SessionRules.ttl(new SessionBuilder().ttl("2000000h").build()))
                .isEqualTo(Duration.ofDays(1));
    }

    private static String normalized(List<String> checks, List<String> nodeChecks) {
        Session normalized = SessionRules.normalizeChecks(
                new SessionBuilder().checks(checks).nodeChecks(nodeChecks).build());
        return normalized.checks() + " " + normalized.nodeChecks();
    }
}
