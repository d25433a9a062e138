package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sink address at which no metric could arrive is an error. */
class TelemetryConfigTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "statsd.invalid:8125", ":8125", "[::1]:8125", "unix:///run/dsd", "unixgram:///run/dsd"})
    void acceptsAnAddressWithoutConnecting(String address) {
        assertThatCode(() -> ConfigFixture.dev("telemetry { dogstatsd_addr = \"" + address + "\" }"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        statsd_address   | localhost            | it is not a host and a port
        statsd_address   | ::1:8125             | it is not a host and a port
        statsd_address   | unix:///run/dsd      | it has a scheme or path
        statsd_address   | udp://localhost:8125 | it has a scheme or path
        statsite_address | localhost:0          | its port is not a number from 1 to 65535
        statsite_address | localhost:65536      | its port is not a number from 1 to 65535
        statsite_address | $HOST_IP:8125        | its host is not a name or an IP address
        """)
    void rejectsAnUnusableAddress(String key, String address, String reason) {
        ConfigFixture.assertRejected(
                "telemetry { %s = \"%s\" }".formatted(key, address),
                "telemetry.%s \"%s\" is invalid: %s. Use host:port".formatted(key, address, reason));
    }

    @Test
    void rejectsASocketWithoutAPath() {
        ConfigFixture.assertRejected(
                "telemetry { dogstatsd_addr = \"unix://\" }",
                "telemetry.dogstatsd_addr \"unix://\" is invalid: its path must have 1 to 107 bytes."
                        + " Use host:port or unix:///path");
    }
}
