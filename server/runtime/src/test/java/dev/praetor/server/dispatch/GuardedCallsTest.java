package dev.praetor.server.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class GuardedCallsTest {

    private static final ServiceMethod<String, String> UNREACHED = (request, permissions) -> {
        throw new AssertionError("called without permissions");
    };

    /** A request can arrive before a new cluster's leader has created the configured initial token. */
    @Test
    void retriesUnknownTokensUntilInitialTokensExist() {
        AtomicBoolean prepared = new AtomicBoolean();
        GuardedCalls calls = new GuardedCalls(
                token -> {
                    throw TokenResolver.unknown(token);
                },
                prepared::get);

        assertThatThrownBy(() -> calls.call(UNREACHED, "", "t"))
                .isInstanceOf(TryAgainException.class)
                .hasMessage("ACL not found");
        assertThatThrownBy(() -> calls.blockingQuery(UNREACHED, "", "t")).isInstanceOf(TryAgainException.class);
        prepared.set(true);
        assertThat(failure(calls.call(UNREACHED, "", "t")))
                .isInstanceOf(RpcException.class)
                .hasMessage("ACL not found");
    }

    @Test
    void notifiesHoldersOnceWhenPermissionsChange() {
        AtomicReference<Permissions> current = new AtomicReference<>(Permissions.UNLIMITED);
        GuardedCalls calls = new GuardedCalls(token -> current.get(), () -> true);
        List<String> ends = new ArrayList<>();
        HeldPermissions changing = calls.hold("t", rejection -> ends.add("changed"));
        HeldPermissions closed = calls.hold("t", rejection -> ends.add("closed"));
        closed.close();
        calls.permissionsChanged();
        assertThat(ends).isEmpty();
        current.set(new Permissions(Authorizer.nothing(), ""));
        calls.permissionsChanged();
        calls.permissionsChanged();
        assertThat(ends).containsExactly("changed");
        assertThat(changing.permissions()).isEqualTo(Permissions.UNLIMITED);
    }

    private static Throwable failure(Reply<RpcResponse<String>> reply) {
        List<Throwable> failures = new ArrayList<>();
        reply.whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<RpcResponse<String>>(Throwable cause)) {
                failures.add(cause);
            }
        });
        return failures.getFirst();
    }
}
