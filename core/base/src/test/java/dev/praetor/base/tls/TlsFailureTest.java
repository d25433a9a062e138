package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages of Consul 1.21.4's checks and commands for the same failures. */
class TlsFailureTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        (certificate_required) Received fatal alert: certificate_required | remote error: tls: certificate required
        Received fatal alert: bad_certificate | remote error: tls: bad certificate
        Received fatal alert: unknown_ca | remote error: tls: unknown certificate authority
        Received fatal alert: protocol_version | remote error: tls: protocol version not supported
        Received fatal alert: handshake_failure | remote error: tls: handshake failure
        Unsupported or unrecognized SSL message | tls: first record does not look like a TLS handshake
        Remote host terminated the handshake | EOF
        error:10000412:SSL routines:OPENSSL_internal:SSLV3_ALERT_BAD_CERTIFICATE | remote error: tls: bad certificate
        error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA | remote error: tls: unknown certificate authority
        error:10000065:SSL routines:OPENSSL_internal:BAD_SIGNATURE | tls: bad signature
        something else | tls: something else
        """)
    void usesGoMessages(String message, String text) {
        assertThat(TlsFailure.describe(new SSLException(message))).isEqualTo(text);
    }

    @Test
    void reportsPlainHttpResponses() {
        assertThat(TlsFailure.describeHttp(new SSLException("Unsupported or unrecognized SSL message")))
                .isEqualTo("http: server gave HTTP response to HTTPS client");
        assertThat(TlsFailure.describeHttp(new SSLException("Remote host terminated the handshake")))
                .isEqualTo("EOF");
    }

    @Test
    void reportsWhyACertificateWasRejected() {
        SSLHandshakeException failure = new SSLHandshakeException("(certificate_unknown) whatever");
        failure.initCause(new CertificateRejectedException(
                ChainVerifier.ERROR_PREFIX + "certificate signed by unknown authority", null, false));
        assertThat(TlsFailure.describe(new SSLException("outer", failure)))
                .isEqualTo("tls: failed to verify certificate: x509: certificate signed by unknown authority");
    }
}
