package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.http2.Http2Response;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class GrpcHealthTest {

    private static String verdict(String message) {
        byte[] body = MessageWriter.frame(HexFormat.of().parseHex(message));
        return GrpcHealth.notServing(new Http2Response(Map.of(), body), "t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0801", "12026869" + "0801", "0802" + "0801", "088100", "0801" + "0a00"})
    void findsServingAnywhereInTheMessage(String message) {
        assertThat(verdict(message)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"08010802, NOT_SERVING", "12020801, UNKNOWN", "088102, 257"})
    void theLastStatusApplies(String message, String status) {
        assertThat(verdict(message)).isEqualTo("gRPC t serving status: " + status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00000000030801", "01000000020801", "0000000003080112"})
    void aMalformedResponseIsNotHealthy(String body) {
        assertThat(GrpcHealth.notServing(
                        new Http2Response(Map.of(), HexFormat.of().parseHex(body)), "t"))
                .startsWith("rpc error: code = Internal desc = grpc: failed to unmarshal");
    }

    @ParameterizedTest
    @CsvSource({
        "400, Internal",
        "401, Unauthenticated",
        "403, PermissionDenied",
        "404, Unimplemented",
        "429, Unavailable",
        "503, Unavailable",
        "500, Unknown"
    })
    void mapsHttpStatusesToCodes(String status, String code) {
        assertThat(GrpcHealth.failure(new Http2Response(Map.of(":status", status), new byte[0])))
                .isEqualTo("rpc error: code = " + code + " desc = unexpected HTTP status code received from server: "
                        + status);
    }
}
