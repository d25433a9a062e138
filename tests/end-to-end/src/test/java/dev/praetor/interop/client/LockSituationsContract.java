package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.praetor.client.AclToken;
import dev.praetor.client.HeldLock;
import dev.praetor.client.Key;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.RawResponse;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Versioned;
import dev.praetor.client.json.Fields;
import dev.praetor.client.json.JsonText;
import dev.praetor.interop.client.LockContender.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same situations against the command's locks and semaphores, and the Java client's locks and elections. */
abstract class LockSituationsContract extends SecuredAgentContract {

    private final List<LockContender> contenders = new ArrayList<>();

    /** @param outcome {@code stopped}, {@code working}, or the error of a contender that must not start */
    private record Situation(String name, Consumer<Job> change, String outcome) {}

    private static final Situation SESSION_DESTROYED =
            new Situation("session destroyed", Job::destroySession, "stopped");

    /** The manual allows the holder about a second to notice these. */
    private static final List<Situation> NOTICED_AT_ONCE = List.of(
            new Situation("key deleted", job -> job.send("DELETE", "kv/" + job.prefix + "/.lock", ""), "stopped"),
            new Situation("prefix deleted", Job::deletePrefix, "stopped"),
            new Situation("released with the holder's session", Job::release, "stopped"),
            SESSION_DESTROYED,
            new Situation("taken by another session", Job::takeOver, "stopped"));

    /** The holder stops after 15 seconds of denials. */
    private static final Situation READS_DENIED = new Situation(
            "key:read removed, then prefix deleted",
            job -> job.permit("write", "deny").deletePrefix(),
            "stopped");

    /** The holders that must keep working come last, so that they are checked after the others' deadlines have passed. */
    private static final List<Situation> NOTICED_LATER_OR_HARMLESS = List.of(
            new Situation("token deleted", Job::deleteToken, "stopped"),
            new Situation("session:write removed", job -> job.permit("read", "write"), "stopped"),
            READS_DENIED,
            new Situation(
                    "key:write removed", job -> job.permit("write", "read").overwrite(), "working"),
            new Situation("value overwritten", Job::overwrite, "working"),
            new Situation("snapshot with the lock restored", _ -> {}, "working"));

    private static final Situation OLDER_SNAPSHOT =
            new Situation("snapshot without the lock restored", _ -> {}, "stopped");

    private static final List<Situation> BEFORE_ACQUIRING = List.of(
            new Situation("no session:write", job -> job.permit("read", "write"), "lacks permission 'session:write'"),
            new Situation("no key:write", job -> job.permit("write", "read"), "lacks permission 'key:write'"),
            new Situation("no key:read", job -> job.permit("write", "deny"), "lacks permission 'key:"),
            new Situation("token deleted", Job::deleteToken, "ACL not found"));

    @AfterEach
    void stopContenders() {
        contenders.forEach(LockContender::close);
        contenders.clear();
    }

    /**
     * All holders run at once, because several situations take a session's TTL. They share one restore.
     *
     * <p>The order of events replaces timed assertions. A loss that must be noticed at once comes before the end of a 15-second
     * wait that began later. Tests with a manual clock, such as {@code LockOutageTest}, check the exact deadlines.
     */
    @TestFactory
    Stream<DynamicTest> holderStopsOnlyIfTheKeyMayNoLongerNameItsSession() {
        List<Case> later = cases(List.of(OLDER_SNAPSHOT));
        List<Case> earlier = cases(Stream.concat(NOTICED_AT_ONCE.stream(), NOTICED_LATER_OR_HARMLESS.stream())
                .toList());
        hold(earlier);
        byte[] snapshot = admin.request("GET", "/v1/snapshot").body();
        hold(later);
        assertThat(admin.request("PUT", "/v1/snapshot", snapshot).status()).isEqualTo(200);
        earlier.forEach(Case::apply);
        List<DynamicTest> successions =
                only(SESSION_DESTROYED, earlier).map(this::succession).toList();
        Job waiting = only(READS_DENIED, earlier)
                .map(Case::job)
                .filter(job -> job.kind == kindThatWaitsOutDenials())
                .findFirst()
                .orElseThrow();
        Stream<DynamicTest> outcomes = Stream.concat(later.stream(), earlier.stream())
                .map(each -> dynamicTest(each.name(), () -> {
                    if (each.situation.outcome.equals("working")) {
                        assertThat(each.job.output())
                                .containsOnlyOnce("working")
                                .doesNotContain("stopped", "notified");
                        return;
                    }
                    each.job.awaitOutput("stopped");
                    if (!NOTICED_LATER_OR_HARMLESS.contains(each.situation)) {
                        eventually(() -> assertThat(each.job.holder().stoppedAt())
                                .isLessThan(waiting.holder().stoppedAt()));
                    }
                }));
        return Stream.concat(outcomes, successions.stream());
    }

    /** Returns the kind of holder whose stop in {@link #READS_DENIED} marks the end of the 15-second wait. */
    Kind kindThatWaitsOutDenials() {
        return Kind.COMMAND_LOCK;
    }

    private static Stream<Case> only(Situation situation, List<Case> cases) {
        return cases.stream().filter(each -> each.situation.equals(situation));
    }

    /** Starts a contender for each slot now. The last of them can start only in place of the former holder. */
    private DynamicTest succession(Case lost) {
        Job job = lost.job;
        List<LockContender> next = Stream.generate(job::contend)
                .limit(job.kind == Kind.COMMAND_SEMAPHORE ? 2 : 1)
                .toList();
        return dynamicTest(lost.name() + ", and the next holder starts after it has stopped", () -> {
            job.awaitOutput("stopped");
            // A candidate may have been elected again.
            job.holder().close();
            eventually(() -> assertThat(next).allMatch(each -> each.startedAt() < Long.MAX_VALUE));
            assertThat(next).anyMatch(each -> each.startedAt() > job.holder().stoppedAt());
        });
    }

    @TestFactory
    Stream<DynamicTest> denialIsAnError() {
        return cases(BEFORE_ACQUIRING).stream()
                .map(each -> dynamicTest(each.name(), () -> {
                    stopContenders();
                    each.apply();
                    each.job.start().awaitOutput("rejected", each.situation.outcome);
                    assertThat(each.job.output()).doesNotContain("working");
                }));
    }

    @ParameterizedTest
    @EnumSource
    void denialEndsTheWait(Kind kind) {
        Job job = new Job(kind).startBehindOthers();
        job.permit("write", "deny").deletePrefix();
        job.awaitOutput("rejected", "lacks permission 'key:");
        assertThat(job.output()).doesNotContain("working");
    }

    @ParameterizedTest
    @EnumSource
    void waiterTakesOverAfterThePrefixIsDeleted(Kind kind) {
        Job job = new Job(kind).startBehindOthers();
        job.deletePrefix();
        job.awaitOutput("working");
        assertThat(job.held().key()).startsWith(job.prefix);
    }

    /** The other holder writes no flags, like a Java client before 0.8. */
    @ParameterizedTest
    @EnumSource(names = "COMMAND_SEMAPHORE", mode = EnumSource.Mode.EXCLUDE)
    void waiterTakesOverAfterAReleaseWithoutFlags(Kind kind) {
        Job job = new Job(kind).startBehindOthers();
        assertThat(job.output()).isEmpty();
        job.release();
        job.awaitOutput("working");
    }

    @Test
    void javaLockHasConsulsFlagsWhileHeldAndAfterItsRelease() {
        try (HeldLock _ = admin.locks().acquire("flags/.lock")) {
            assertThat(admin.request("GET", "/v1/kv/flags/.lock").text()).contains("3304740253564472344");
        }
        eventually(() -> assertThat(admin.request("GET", "/v1/kv/flags/.lock").text())
                .contains("3304740253564472344")
                .doesNotContain("Session"));
    }

    @Test
    void javaSessionDependsOnItsNodeOnlyIfTheClientHasOneAddress() {
        String alias = "http://localhost:" + agent.httpPort();
        try (PraetorClient client = agent.builder()
                        .addresses(agent.url(), alias)
                        .token(SecuredAgent.ROOT_TOKEN)
                        .build();
                HeldLock one = admin.locks().acquire("addresses/one");
                HeldLock two = client.locks().acquire("addresses/two")) {
            assertThat(admin.request("GET", "/v1/session/info/" + one.session()).text())
                    .contains("serfHealth");
            assertThat(admin.request("GET", "/v1/session/info/" + two.session()).text())
                    .contains(two.session())
                    .doesNotContain("serfHealth");
        }
    }

    @Test
    void lockDelayAndFailedConditionsAreContention() {
        try (HeldLock lock = admin.locks().acquire("conditions")) {
            Versioned<String> seen = admin.keys().read(Key.text("conditions")).orElseThrow();
            admin.request("PUT", "/v1/session/destroy/" + lock.session());
            assertThat(admin.transaction().under(lock).unchanged(seen).tryCommit())
                    .isFalse();
            admin.keys().delete("conditions");
            assertThat(admin.transaction().under(lock).unchanged(seen).tryCommit())
                    .isFalse();
        }
        Job job = new Job(Kind.JAVA_LOCK);
        job.send("PUT", "kv/" + job.prefix + "/.lock?acquire=" + job.createSession(), "");
        job.destroySession();
        assertThat(admin.locks().tryAcquire(job.prefix + "/.lock", Duration.ZERO))
                .isEmpty();
    }

    @Test
    void deniedTransactionIsNotAFailedCondition() {
        try (PraetorClient anonymous = agent.builder().build()) {
            assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(() -> anonymous.transaction().put("denied", "1").tryCommit())
                    .withMessageContaining("lacks permission 'key:write'")
                    .withMessageEndingWith("Use an ACL token with the required permissions.");
        }
    }

    private List<Case> cases(List<Situation> situations) {
        return situations.stream()
                .flatMap(situation -> Stream.of(Kind.values()).map(kind -> new Case(situation, new Job(kind))))
                .toList();
    }

    private static void hold(List<Case> cases) {
        cases.forEach(each -> each.job.start());
        eventually(() -> cases.forEach(each -> assertThat(each.job.output()).contains("working")));
    }

    private record Case(Situation situation, Job job) {

        String name() {
            return job.kind + ": " + situation.name;
        }

        void apply() {
            assertThat(job.output()).as(name()).doesNotContain("stopped");
            situation.change.accept(job);
        }
    }

    private record HeldKey(String key, String session) {}

    /** A contender with its own prefix and token, and the things that an operator can do to it. */
    private final class Job {

        private final Kind kind;
        private final String prefix = "job-" + UUID.randomUUID();
        private final AclToken token;
        private Optional<LockContender> contender = Optional.empty();

        Job(Kind kind) {
            this.kind = kind;
            permit("write", "write");
            token = admin.acl().createToken(prefix, prefix);
        }

        Job start() {
            contender = Optional.of(contend());
            return this;
        }

        LockContender contend() {
            LockContender started = new LockContender(kind, agent, token.secretId(), prefix);
            contenders.add(started);
            return started;
        }

        LockContender holder() {
            return contender.orElseThrow();
        }

        /** Lets other sessions take the lock or both slots, and returns once the contender has begun to compete. */
        Job startBehindOthers() {
            if (kind == Kind.COMMAND_SEMAPHORE) {
                List<String> holders = List.of(createSession(), createSession());
                holders.forEach(id -> send("PUT", "kv/" + prefix + "/" + id + "?acquire=" + id, ""));
                send(
                        "PUT",
                        "kv/" + prefix + "/.lock?flags=16210313421097356768",
                        "{\"Limit\":2,\"Holders\":{\"%s\":true,\"%s\":true}}"
                                .formatted(holders.get(0), holders.get(1)));
                start();
                eventually(() -> assertThat(list("kv/" + prefix + "?recurse")).hasSize(4));
                return this;
            }
            send("PUT", "kv/" + prefix + "/.lock?acquire=" + createSession(), "");
            List<Fields> before = list("session/list");
            start();
            eventually(() -> assertThat(list("session/list")).anyMatch(session -> !before.contains(session)));
            return this;
        }

        String output() {
            return contender.map(LockContender::output).orElse("");
        }

        void awaitOutput(String... parts) {
            eventually(() -> assertThat(output()).contains(parts));
        }

        Job permit(String session, String key) {
            admin.acl().putPolicy(prefix, """
                agent_prefix "" { policy = "read" }
                session_prefix "" { policy = "%s" }
                key_prefix "%s" { policy = "%s" }
                """.formatted(session, prefix, key));
            return this;
        }

        void deleteToken() {
            admin.acl().deleteToken(token.accessorId());
        }

        void deletePrefix() {
            send("DELETE", "kv/" + prefix + "?recurse", "");
        }

        void overwrite() {
            send("PUT", "kv/" + held().key, "other");
        }

        void release() {
            HeldKey held = held();
            send("PUT", "kv/" + held.key + "?release=" + held.session, "");
        }

        void destroySession() {
            send("PUT", "session/destroy/" + held().session, "");
        }

        /** Uses a transaction, so that the holder never sees a free key. */
        void takeOver() {
            HeldKey held = held();
            send("PUT", "txn", """
                [{"KV": {"Verb": "unlock", "Key": "%1$s", "Session": "%2$s"}},
                 {"KV": {"Verb": "lock", "Key": "%1$s", "Session": "%3$s"}}]
                """.formatted(held.key, held.session, createSession()));
        }

        String createSession() {
            return Fields.of(JsonText.read(send("PUT", "session/create", "{\"LockDelay\":\"60s\"}")))
                    .text("ID");
        }

        HeldKey held() {
            return list("kv/" + prefix + "?recurse").stream()
                    .map(entry -> new HeldKey(entry.text("Key"), entry.text("Session")))
                    .filter(entry -> !entry.session.isEmpty())
                    .findFirst()
                    .orElseThrow();
        }

        private List<Fields> list(String path) {
            return Fields.of(JsonText.read("{\"All\":" + send("GET", path, "") + "}"))
                    .objects("All");
        }

        String send(String method, String path, String body) {
            RawResponse response = admin.request(method, "/v1/" + path, body);
            assertThat(response.status()).as(response.text()).isEqualTo(200);
            return response.text();
        }
    }
}
