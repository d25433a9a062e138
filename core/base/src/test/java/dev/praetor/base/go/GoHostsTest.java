package dev.praetor.base.go;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers are not host names, however the JDK parses them. */
class GoHostsTest {

    @Test
    void givesAHintForAPortWithoutAHost() {
        assertThatThrownBy(() -> GoHosts.lookup("8500"))
                .isInstanceOf(UnknownHostException.class)
                .hasMessage("lookup 8500: no such host (8500 is only a port: use 127.0.0.1:8500)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"127.1", "10.0.5", "2130706433", "0x7f000001", "0x7f.1", "017700000001", "127.0.0.010", "0"})
    void rejectsLegacyIpv4Forms(String host) {
        assertThatThrownBy(() -> GoHosts.lookup(host, 80)).hasMessage("lookup " + host + ": no such host");
    }

    @Test
    void rejectsAnEmptyName() {
        assertThatThrownBy(() -> GoHosts.lookup("")).hasMessage("lookup : no such host");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1", "fe80::1", "localhost"})
    void findsAddressesAndNames(String host) throws UnknownHostException {
        assertThat(GoHosts.lookup(host)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.1", "db-1", "123456789012", "300.1.1.1", "1.2.3.4.5", "0xg"})
    void leavesNamesWithNumbersToTheResolver(String host) throws UnknownHostException {
        GoHosts.rejectNumber(host);
    }

    @Test
    void rejectsAbbreviatedAddresses() {
        assertThat(GoAddress.of("10.0.0.5")).isEqualTo(InetAddress.ofLiteral("10.0.0.5"));
        assertThatThrownBy(() -> GoAddress.of("10.5")).hasMessage("invalid IP address 10.5");
    }
}
