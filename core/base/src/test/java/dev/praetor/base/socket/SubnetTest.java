package dev.praetor.base.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SubnetTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        10.1.0.0/17,       10.1.127.255,     true
        10.1.0.0/17,       10.1.128.0,       false
        10.1.0.0/17,       10.0.255.255,     false
        192.0.2.7/32,      192.0.2.7,        true
        192.0.2.7/32,      192.0.2.6,        false
        2001:db8::/33,     2001:db8:7fff::1, true
        2001:db8::/33,     2001:db8:8000::1, false
        ::1/128,           ::1,              true
        ::1/128,           ::,               false
        0.0.0.0/0,         255.255.255.255,  true
        # The families are separate.
        0.0.0.0/0,         ::1,              false
        ::/0,              10.0.0.1,         false
        # Host bits are ignored.
        10.1.2.3/8,        10.200.0.1,       true
        # The prefix length may have leading zeros.
        10.0.0.0/008,      10.200.0.1,       true
        # An IPv4-mapped address is an IPv4 address.
        ::ffff:10.0.0.0/8, 10.200.0.1,       true
        10.0.0.0/8,        ::ffff:10.0.0.1,  true
        """)
    void containsTheAddressesWithItsPrefix(String network, String address, boolean expected) {
        assertThat(Subnet.of(network).contains(InetAddress.ofLiteral(address))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/8",
                "10.0.0.0",
                "10.0.0.0/",
                "10.0.0.0/33",
                "10.0.0.0/-1",
                "10.0.0.0/+8",
                "10.0.0.0/0008",
                "10.0.0.0/8/8",
                "10.0.0.0/255.0.0.0",
                " 10.0.0.0/8",
                "10.0/8",
                "010.0.0.0/8",
                "localhost/8",
                "::/129",
                "[::1]/128",
                "fe80::1%1/64",
                "::ffff:10.0.0.0/104"
            })
    void rejectsInvalidText(String text) {
        assertThat(Subnet.parse(text)).isNull();
        assertThatThrownBy(() -> Subnet.of(text)).hasMessage("invalid cidr: " + text);
    }
}
