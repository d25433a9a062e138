package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeeringServiceTest {

    /** Has no peerings, at index 9. */
    private static final class EmptyServer implements Router {
        @Override
        @SuppressWarnings("unchecked") // The method determines the response type.
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            QueryMeta meta = new QueryMeta(9, Duration.ZERO, true, "", false, 0, false);
            Object response = method.equals(PeeringMethods.LIST)
                    ? new IndexedPeerings(List.of(), meta)
                    : new IndexedTrustBundles(List.of(), meta);
            return Reply.of(new RpcResponse<>((R) response, Encodings.NONE));
        }
    }

    @ParameterizedTest
    @CsvSource({"PeeringList, 1009", "TrustBundleRead, 0809", "TrustBundleListByService, 0809"})
    void putsTheIndexInTheMessageForOldAgents(String method, String expected) throws IOException {
        Methods.Builder methods = new Methods.Builder();
        PeeringService.addTo(methods, new EmptyServer(), (_, _, handler) -> handler);
        try (GrpcServer server = new GrpcServer(methods.build());
                GrpcClient client = new GrpcClient(server.address())) {
            byte[] response =
                    client.call(PeeringService.PREFIX + method, new byte[0]).message();
            assertThat(HexFormat.of().formatHex(response)).isEqualTo(expected);
        }
    }
}
