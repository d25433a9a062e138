package dev.praetor.server.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MethodMetrics;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.NothingCodec;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.PermissionRule;
import dev.praetor.protocol.PermissionRules;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.auth.Permissions;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Covers wire-rpc.md section 3. */
class ServicesTest {

    private final Services services = new Services()
            .add(StatusMethods.LEADER, (request, caller) -> Reply.of(new RpcResponse<>("", Encodings.NONE)));

    @Test
    void findsAMethodByItsName() {
        assertThat(services.find("Status.Leader").method()).isEqualTo(StatusMethods.LEADER);
    }

    @Test
    void rejectsUnknownNamesWithFrameworkErrors() {
        assertThatThrownBy(() -> services.find("Nope.Get")).hasMessage("rpc: can't find service Nope.Get");
        assertThatThrownBy(() -> services.find("Status.Nope")).hasMessage("rpc: can't find method Status.Nope");
        assertThatThrownBy(() -> services.find("StatusLeader"))
                .hasMessage("rpc: service/method request ill-formed: StatusLeader");
    }

    @Test
    void reportsDeclaredMethodsWithoutAnImplementation() {
        Services partial = new Services().add(StatusMethods.PING, (_, _) -> unreachable());
        assertThatThrownBy(partial::requireDeclaredMethods)
                .hasMessageContaining("KVS.Apply")
                .hasMessageNotContaining("Status.Ping");
    }

    @Test
    void rejectsAMethodThatRateLimitsAndMetricsWouldMiss() {
        Method<Nothing, Nothing> unlisted = openMethod(PermissionRules.none());
        assertThatThrownBy(new Services().add(unlisted, (_, _) -> unreachable())::requireDeclaredMethods)
                .hasMessage("the class that declares Test.Open is missing from AllMethods");
    }

    @Test
    void rejectsPermissionsOnAMethodWithoutAToken() {
        assertThatThrownBy(() -> openMethod(PermissionRules.of(PermissionRule.require(Resource.ACL, Access.READ))))
                .hasMessage("Test.Open declares permissions, but its routing extracts no token");
    }

    @Test
    void checksThePreconditionBeforePermissions() {
        AtomicBoolean available = new AtomicBoolean();
        Runnable precondition = () -> {
            if (!available.get()) {
                throw new RpcException("unavailable");
            }
        };
        ServiceMethod<DCSpecificRequest, ?> service = new Services()
                .add(OperatorMethods.SERVER_HEALTH, precondition, (_, _) -> unreachable())
                .find(OperatorMethods.SERVER_HEALTH)
                .service();
        Permissions none = new Permissions(Authorizer.nothing(), "");
        assertThatThrownBy(() -> service.call(DCSpecificRequestCodec.ZERO, none))
                .hasMessage("unavailable");
        available.set(true);
        assertThatThrownBy(() -> service.call(DCSpecificRequestCodec.ZERO, none))
                .hasMessageContaining("lacks permission 'operator:read'");
    }

    private static Method<Nothing, Nothing> openMethod(PermissionRules<Nothing> permissions) {
        return new Method<>(
                "Test.Open",
                permissions,
                RateClass.READ,
                MethodMetrics.NONE,
                Routing.open(_ -> ""),
                new NothingCodec(),
                new NothingCodec());
    }

    private static <T> Reply<T> unreachable() {
        throw new AssertionError("the implementation must not be called");
    }
}
