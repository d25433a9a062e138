package dev.praetor.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes that are small on the wire but would grow on the way to the state. */
final class AmplifiedWriteTest {

    private static final WriteRequest ROOT = new WriteRequest(Generators.ROOT);
    private static final List<String> LARGE_TAGS = List.of("t".repeat(100_000));

    private final ReplicatedServer server = new ReplicatedServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static RegisterRequestBuilder node(String name) {
        return new RegisterRequestBuilder().node(name).address("127.0.0.2").writeRequest(ROOT);
    }

    private static NodeServiceBuilder web() {
        return new NodeServiceBuilder().id("web").service("web");
    }

    private static List<HealthCheck> checks(int count, String serviceId) {
        return IntStream.range(0, count)
                .mapToObj(number -> new HealthCheckBuilder()
                        .checkId("c" + number)
                        .name("c")
                        .serviceId(serviceId)
                        .build())
                .toList();
    }

    private <Q> String error(Method<Q, ?> method, Q request) throws InterruptedException {
        Outcome<?> outcome = server.await(server.leader.router().call(method, request, Caller.SELF));
        return outcome instanceof Outcome.Failure<?>(Throwable cause) ? cause.getMessage() : "";
    }

    private String register(RegisterRequestBuilder request) throws InterruptedException {
        return error(CatalogMethods.REGISTER, request.build());
    }

    @Test
    void rejectsAmplifiedChecksBeforeTheLog() throws InterruptedException {
        assertThat(register(node("a").service(web().tags(LARGE_TAGS).build()).checks(checks(50, "web"))))
                .isEmpty();
        long index = server.leader.consensus().snapshot().index();
        List<TxnOp> operations = checks(100, "web").stream()
                .map(check -> new TxnOp(
                        null,
                        null,
                        null,
                        new TxnCheckOp(
                                "set", HealthCheckBuilder.from(check).node("a").build()),
                        null))
                .toList();

        assertThat(register(node("n".repeat(100_000)).checks(checks(100, "")))).startsWith("Request is too large");
        assertThat(register(node("b")
                        .service(web().service("s".repeat(100_000)).build())
                        .checks(checks(100, "web"))))
                .startsWith("Request is too large");
        assertThat(register(node("a").checks(checks(100, "web")))).startsWith("Request is too large");
        assertThat(error(TxnMethods.APPLY, new TxnRequest("", operations, ROOT)))
                .contains("Request is too large");
        assertThat(server.leader.consensus().snapshot().index()).isEqualTo(index);
    }

    /** The leader copies mesh gateways into a federation state, which nests them more deeply than the request did. */
    @Test
    void followersDecodeTheDeepestValueThatARequestCanCarry() throws InterruptedException, IOException {
        RegisterRequest deepest = null;
        for (Object value = "leaf"; ; value = List.of(value)) {
            ConnectProxyConfig proxy = new ConnectProxyConfigBuilder()
                    .config(Map.of("nested", value))
                    .build();
            RegisterRequest request = node("a")
                    .service(web().kind("mesh-gateway").port(443).proxy(proxy).build())
                    .build();
            byte[] body = MsgpackWriter.encode(request, RegisterRequestCodec.INSTANCE);
            try {
                deepest = RegisterRequestCodec.INSTANCE.readMsgpack(new MsgpackReader(body, DecodeBudget.forRequest()));
            } catch (MsgpackException tooDeep) {
                break;
            }
        }
        server.replicate();
        server.effective.clear();

        assertThat(error(CatalogMethods.REGISTER, deepest)).isEmpty();
        server.advance(Duration.ofSeconds(10));

        server.replicate();
        assertThat(server.effective).contains(MessageType.FEDERATION_STATE);
        server.compareAndRestartFollower();
    }

    @Test
    void rejectsAnEntryThatIsAlreadyInTheLog() throws InterruptedException {
        Command command = new Command(
                MessageType.REGISTER,
                node("n".repeat(1_000_000)).checks(checks(10_000, "")).build());

        assertThat(Submission.error(server.await(server.leader.consensus().apply(command, Consensus.ANY_TERM))))
                .startsWith("Request is too large");
        server.replicate();
    }
}
