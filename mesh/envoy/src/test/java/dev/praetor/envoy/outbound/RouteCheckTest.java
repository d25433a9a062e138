package dev.praetor.envoy.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteCheckTest {

    private static Optional<String> error(String value) {
        return RouteCheck.error(
                ChainRoutes.headers("request", new HTTPHeaderModifiers(Map.of("x", value), null, null)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "100%%",
                "%HOSTNAME%%PROTOCOL()%",
                "%REQ(a?b):3%",
                "%REQ(?a)%",
                "%FILTER_STATE(a::)%",
                "%PATH(NQ:ORIG)%",
                "%METADATA(ROUTE:a)%",
                "%COMMON_DURATION(DS_RX_BEG:DS_RX_END:ms)%",
                "t=%START_TIME(%s.%3f)%",
                "%CEL(size(request.path))%",
                "%DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT%"
            })
    void acceptsEnvoysOperators(String value) {
        assertThat(error(value)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "caf%C3%A9,3",
        "%CLIENT_IP%,0",
        "100%,3",
        "%%%,2",
        "%REQ%,0",
        "%REQ()%,0",
        "%PATH(X)%,0",
        "%METADATA(a)%,0",
        "%COMMON_DURATION(a)%,0",
        "%REQ(a?b?c)%,0",
        "%HOSTNAME(a)%,0",
        "%HOSTNAME:3%,0",
        "%START_TIME(%n)%,0",
        "%FILTER_STATE(a:X)%,0"
    })
    void locatesOtherPercentSigns(String value, int offset) {
        assertThat(error(value).orElseThrow()).contains("% at offset " + offset);
    }

    @Test
    void limitsRegularExpressionsByEnvoysProgramSize() {
        assertThat(RouteCheck.error(Message.of("regex", "/users/[\\p{L}\\p{N}_-]{1,64}")))
                .isEmpty();
        assertThat(RouteCheck.error(Message.of("regex", "/[^/]{1,1000}".repeat(5))))
                .isEmpty();
        assertThat(RouteCheck.error(Message.of("regex", "\\p{L}{1000}")).orElseThrow())
                .contains("too large");
    }

    @Test
    void limitsValuesInBytes() {
        assertThat(error("é".repeat(8192))).isEmpty();
        assertThat(error("é".repeat(8193)).orElseThrow()).endsWith("limit of 16384 bytes");
    }
}
