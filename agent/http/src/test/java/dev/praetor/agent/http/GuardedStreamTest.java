package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A stream lasts only as long as its token may read it. */
class GuardedStreamTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private Supplier<Reply<Permissions>> resolver = () -> Reply.of(Permissions.UNLIMITED);
    private boolean ended;
    private boolean sourceStopped;

    private Runnable open() {
        AclGuard guard = new AclGuard(_ -> resolver.get(), _ -> "secret", "node");
        Handler handler =
                guard.agentReadStream(timers, _ -> Reply.of(Response.streaming(_ -> () -> sourceStopped = true)));
        AtomicReference<Response> response = new AtomicReference<>();
        handler.handle(null).whenDone(outcome -> response.set(((Outcome.Success<Response>) outcome).value()));
        return response.get().stream().begin(new Streaming.Output() {
            @Override
            public void whenDrained(Runnable callback) {
                callback.run();
            }

            @Override
            public boolean offer(byte[] chunk) {
                return true;
            }

            @Override
            public boolean put(byte[] chunk) {
                return true;
            }

            @Override
            public void end() {
                ended = true;
            }

            @Override
            public void abort() {
                ended = true;
            }
        });
    }

    @Test
    void endsWhenTheTokenIsDeleted() {
        open();
        timers.advance(Duration.ofSeconds(5));
        assertThat(ended).isFalse();

        resolver = () -> Reply.failed(new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found"));
        timers.advance(Duration.ofSeconds(1));
        assertThat(ended).isTrue();
    }

    @Test
    void endsWhenTheTokenLosesThePermissionButNotOnATemporaryError() {
        open();
        resolver = () -> {
            throw new TryAgainException("no leader");
        };
        timers.advance(Duration.ofSeconds(2));
        assertThat(ended).isFalse();

        resolver = () -> Reply.of(new Permissions(Authorizer.nothing(), "accessor"));
        timers.advance(Duration.ofSeconds(1));
        assertThat(ended).isTrue();
    }

    @Test
    void stopsCheckingWhenTheClientDisconnects() {
        open().run();

        assertThat(sourceStopped).isTrue();
        assertThat(timers.waiting()).isZero();
    }
}
