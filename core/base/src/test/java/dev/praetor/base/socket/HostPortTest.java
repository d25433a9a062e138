package dev.praetor.base.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Parsing the target addresses of checks. */
class HostPortTest {

    @Test
    void doesNotTreatAPortAsAHost() throws IOException {
        HostPort ofUrl = HostPort.parse("8080:80"); // the check has "http://8080/"
        assertThatThrownBy(() -> Lookup.resolve(ofUrl, Deadline.none()))
                .hasMessageStartingWith("dial tcp: lookup 8080: no such host");
    }

    @Test
    void anEmptyHostMeansLoopback() throws IOException {
        assertThat(Lookup.resolve(HostPort.parse(":80"), Deadline.none())[0]
                        .getAddress()
                        .isLoopbackAddress())
                .isTrue();
    }
}
