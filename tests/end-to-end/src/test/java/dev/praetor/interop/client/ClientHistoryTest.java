package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.praetor.client.Change;
import dev.praetor.client.History;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Service;
import dev.praetor.interop.agent.Executable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the Java client's history, past reads and TTLs against an agent with ACLs. */
@Tag("slow")
final class ClientHistoryTest extends SecuredAgentContract {

    @Override
    String executable() {
        return Executable.path();
    }

    @Test
    void findsTheAuthorOfAChangeAndUndoesIt() {
        admin.keys().put("app/size", "8");
        try (PraetorClient deploy = agent.builder()
                .token(agent.token("deploy", "key_prefix \"app/\" { policy = \"write\" }"))
                .build()) {
            deploy.keys().putAll(Map.of("app/size", "0", "app/new", "x"));
            assertThat(deploy.history().keys("").list())
                    .extracting(Change::name)
                    .containsOnly("app/size", "app/new");
            assertThatThrownBy(() -> deploy.history().keys("other/").rollBackTo(1))
                    .isInstanceOf(RefusedException.class);
        }
        History.KeyChanges app = admin.history().keys("app/");
        List<Change> push = app.list(2);
        assertThat(push)
                .extracting(
                        Change::name,
                        Change::before,
                        Change::after,
                        change -> change.author().description())
                .containsExactlyInAnyOrder(
                        tuple("app/size", Optional.of("8"), Optional.of("0"), "deploy"),
                        tuple("app/new", Optional.empty(), Optional.of("x"), "deploy"));

        assertThat(app.rollBackTo(push.get(0).index() - 1)).isEqualTo(2);
        assertThat(admin.keys().list("app/")).isEqualTo(Map.of("app/size", "8"));
    }

    @Test
    void aViewOfThePastOnlyReads() {
        admin.services().register(Service.named("web").id("web-1").port(80));
        eventually(() -> assertThat(admin.services().instances("web")).hasSize(1));
        admin.keys().put("past", "old");
        Instant then = admin.history().keys("past").list().get(0).time();
        eventually(() -> assertThat(Instant.now()).isAfter(then.plusMillis(1)));
        admin.keys().put("past", "new");
        admin.services().deregister("web-1");

        PraetorClient past = admin.at(then);
        assertThat(past.stale().keys().get("past")).contains("old");
        assertThat(past.services().all()).containsKey("web");
        assertThat(past.services().list()).containsKey("web");
        assertThat(past.configEntries().get("service-defaults", "web")).isEmpty();
        eventually(() -> assertThat(admin.history().service("web").list())
                .extracting(Change::kind, Change::id, Change::operation)
                .contains(tuple("service", "web-1", "create"), tuple("service", "web-1", "delete")));
        List<ThrowingCallable> rejected = List.of(
                () -> past.keys().put("past", "x"),
                () -> past.keys().put("past", "x", Duration.ofMinutes(1)),
                () -> past.transaction().delete("past").commit(),
                () -> past.keys().watch("past"),
                () -> past.configuration("past"),
                () -> past.locks().acquire("past"),
                () -> past.services().register(Service.named("web")),
                () -> past.services().deregister("web-1"),
                () -> past.nodes().disableMaintenance("interop"),
                () -> past.request("DELETE", "/v1/kv/past"));
        rejected.forEach(call -> assertThatIllegalStateException().isThrownBy(call));
        assertThatThrownBy(() -> past.events().list("deploy")).isInstanceOf(RefusedException.class);
    }

    @Test
    void followsABacklogOfSeveralPagesAndThenNewChanges() throws InterruptedException {
        for (int batch = 0; batch < 21; batch++) {
            admin.keys()
                    .putAll(IntStream.range(batch * 100, batch * 100 + 100)
                            .boxed()
                            .collect(Collectors.toMap(i -> "many/" + i, i -> "")));
        }
        History.KeyChanges many = admin.history().keys("many/");
        List<Change> backlog = many.list().reversed();
        assertThat(backlog).hasSize(2_100);

        BlockingQueue<Change> seen = new LinkedBlockingQueue<>();
        CompletableFuture<Void> following = many.follow(backlog.get(0).index() - 1, seen::add);
        admin.keys().put("many/lease", "x", Duration.ofSeconds(1));
        for (Change expected : backlog) {
            assertThat(next(seen)).isEqualTo(expected);
        }
        assertThat(next(seen).operation()).isEqualTo("create");
        assertThat(next(seen).author().cause()).isEqualTo("ttl");
        assertThat(following.cancel(true)).isTrue();
    }

    @Test
    void followingEndsWithTheClient() {
        CompletableFuture<Void> following;
        try (PraetorClient client = agent.builder().build()) {
            following = client.history().keys("quiet/").follow(change -> {});
        }
        eventually(() -> assertThat(following).isCompletedExceptionally());
    }
}
