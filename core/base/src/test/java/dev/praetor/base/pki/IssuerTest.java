package dev.praetor.base.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Date;
import java.util.Locale;
import org.bouncycastle.asn1.x509.Time;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IssuerTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1949-12-31T23:59:59.5Z",
                "1950-01-01T00:00:00Z",
                "2001-02-03T04:05:06.789Z",
                "2049-12-31T23:59:59.999Z",
                "2050-01-01T00:00:00Z",
                "2300-06-07T18:09:10Z"
            })
    void encodesTheValidityPeriodAsBouncyCastleDoes(Instant time) {
        assertThat(Der.encode(Der.time(time))).isEqualTo(Der.encode(new Time(Date.from(time), Locale.ROOT)));

        Issuer.Terms terms = new Issuer.Terms(BigInteger.ONE, time, time.plusSeconds(1));
        Certificate issued = Issuer.root(SigningKey.generate(KeySpec.DEFAULT), "root", "spiffe://a.consul", terms);
        Certificate parsed = Certificate.parse(issued.pem());
        assertThat(issued.notBefore()).isEqualTo(parsed.notBefore());
        assertThat(issued.notAfter()).isEqualTo(parsed.notAfter());
    }
}
