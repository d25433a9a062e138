package dev.praetor.agent.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The agent cache is bounded in bytes, and a token loses its entries together with its permissions. */
class CacheLimitsTest {

    private static final int BYTES = 100_000;
    private static final Permissions WIDE = new Permissions(Authorizer.byDefault(), "accessor");
    private static final Permissions NARROW = new Permissions(Authorizer.nothing(), "accessor");
    private static final QueryOptions OPTIONS =
            new QueryOptionsBuilder().useCache(true).token("secret").build();

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final Server server = new Server();
    private Reply<Permissions> permissions = Reply.of(WIDE);
    private final AgentCache cache = new AgentCache(
            server,
            _ -> permissions,
            clock,
            timers,
            new Random(1),
            new AgentCache.Limits(1000, BYTES),
            CacheObserver.NONE);

    /** Responds with its value at once, and never to a blocking query. */
    private static final class Server implements Router {

        private String value = "wide";
        private String error = "";
        private int blockedQueries;

        @Override
        @SuppressWarnings("unchecked") // the only method in use returns a list of strings
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            if (((DatacentersRequest) request).options().minQueryIndex() != 0) {
                blockedQueries++;
                return new PendingReply<>(() -> blockedQueries--);
            }
            return error.isEmpty()
                    ? Reply.of(new RpcResponse<>((R) List.of(value), Encodings.NONE))
                    : Reply.failed(RpcException.received(error));
        }
    }

    private Reply<Cached<List<String>>> start(CacheRequest.Kind kind, String name, QueryOptions options) {
        return cache.read(
                new CacheRequest<>(CatalogMethods.LIST_DATACENTERS, DatacentersRequest::new, _ -> 5, kind, name),
                options);
    }

    private AtomicReference<String> read(CacheRequest.Kind kind, String name, QueryOptions options) {
        AtomicReference<String> result = new AtomicReference<>("pending");
        start(kind, name, options)
                .map(cached -> (cached.hit() ? "hit " : "miss ")
                        + cached.response().value().getFirst())
                .otherwise(cause -> Reply.of(cause.getMessage()))
                .map(result::getAndSet)
                .whenDone(_ -> {});
        return result;
    }

    private String read(CacheRequest.Kind kind) {
        return read(kind, "", OPTIONS).get();
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "REFRESHED"})
    void aNarrowedTokenLosesItsEntry(CacheRequest.Kind kind) {
        read(kind);
        assertThat(read(kind)).isEqualTo("hit wide");

        permissions = Reply.of(NARROW);
        server.value = "narrow";

        assertThat(read(kind)).endsWith(" narrow");
        assertThat(read(kind)).isEqualTo("hit narrow");
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "REFRESHED"})
    void aDeletedTokenLosesItsEntry(CacheRequest.Kind kind) {
        read(kind);
        timers.advance(Duration.ofSeconds(1));

        permissions = Reply.failed(new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found"));
        server.error = "rpc error making call: ACL not found";

        assertThat(read(kind)).isEqualTo(server.error);
        assertThat(cache.size()).isZero();
        assertThat(server.blockedQueries).isZero();
    }

    @Test
    void staleIfErrorDoesNotCoverAPermissionError() {
        read(CacheRequest.Kind.SIMPLE);
        timers.advance(Duration.ofSeconds(3));
        QueryOptions lenient = QueryOptionsBuilder.from(OPTIONS)
                .maxAge(Duration.ofSeconds(1))
                .staleIfError(Duration.ofMinutes(10))
                .build();

        server.error = "No cluster leader";
        assertThat(read(CacheRequest.Kind.SIMPLE, "", lenient)).hasValue("hit wide");
        server.error = "Permission denied";
        assertThat(read(CacheRequest.Kind.SIMPLE, "", lenient)).hasValue("Permission denied");
        assertThat(cache.size()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "REFRESHED"})
    void anOutageKeepsTheEntry(CacheRequest.Kind kind) {
        read(kind);
        server.error = "No known Consul servers";
        permissions = Reply.of(new Permissions(Authorizer.nothing(), "primary-dc-down"));
        assertThat(read(kind)).isEqualTo("hit wide");

        PendingReply<Permissions> slow = new PendingReply<>();
        permissions = slow;
        AtomicReference<String> waiting = read(kind, "", OPTIONS);
        timers.advance(Duration.ofMillis(250));
        assertThat(waiting).hasValue("hit wide");
        assertThat(read(kind)).isEqualTo("hit wide");

        slow.fail(new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found"));
        assertThat(cache.size()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "REFRESHED"})
    void aLongRequestIsNotCached(CacheRequest.Kind kind) {
        QueryOptions longToken =
                QueryOptionsBuilder.from(OPTIONS).token("t".repeat(9_000)).build();

        assertThat(read(kind, "", longToken)).hasValue("miss wide");
        assertThat(cache.size()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"SIMPLE", "REFRESHED"})
    void largeResponsesEvictTheLeastRecentlyUsedEntries(CacheRequest.Kind kind) {
        server.value = "x".repeat(BYTES / 10);
        for (int name = 0; name < 20; name++) {
            read(kind, "name" + name, OPTIONS);
        }

        assertThat(cache.size()).isBetween(2, 3);
        assertThat(read(kind, "name19", OPTIONS).get()).startsWith("hit ");
        assertThat(read(kind, "name0", OPTIONS).get()).startsWith("miss ");
    }

    @Test
    void aBlockingReaderContinuesWithoutTheCacheWhenTheResponseIsTooLarge() {
        read(CacheRequest.Kind.REFRESHED);
        server.value = "x".repeat(BYTES);
        QueryOptions blocking =
                QueryOptionsBuilder.from(OPTIONS).minQueryIndex(5).build();

        Reply<Cached<List<String>>> waiting = start(CacheRequest.Kind.REFRESHED, "large", blocking);
        waiting.whenDone(_ -> fail("nothing has changed"));

        assertThat(server.blockedQueries).isOne();
        assertThat(read(CacheRequest.Kind.REFRESHED)).isEqualTo("hit wide");
        assertThat(cache.size()).isOne();
        waiting.cancel();
        assertThat(server.blockedQueries).isZero();
    }
}
