package dev.praetor.agent.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.ConfigFixture;
import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.pki.ExpiryThresholds;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

class CertificateExpiryMonitorTest {

    private static final Instant END = Instant.parse("2026-12-01T12:00:00Z");

    private static String warning(Duration remaining) {
        return new CertificateExpiry("cert_file", "/etc/s1.pem", END).warning(END.minus(remaining));
    }

    @ParameterizedTest
    @CsvSource({
        "30, 7, false, 30, ",
        "30, 7, false, 29, WARN",
        "30, 7, false, 7, WARN",
        "30, 7, false, 6, ERROR",
        "90, 60, false, 89, WARN",
        "5, 10, false, 9, ERROR",
        "0, 0, false, 0, ",
        "0, 0, false, -1, ERROR",
        "2147483647, 7, false, 9000, WARN",
        "30, 7, true, 1, ",
        "30, 7, true, -1, ERROR"
    })
    void logsAtTheThresholds(int warning, int critical, boolean automatic, int daysLeft, @Nullable Level expected) {
        var thresholds = new ExpiryThresholds(Duration.ofDays(warning), Duration.ofDays(critical));
        var expiry = new CertificateExpiry("cert_file", "/etc/s1.pem", Instant.MIN, END, automatic);
        assertThat(expiry.level(thresholds, END.minus(Duration.ofDays(daysLeft))))
                .isEqualTo(expected);
    }

    @Test
    void saysWhenAFileExpiresAndWhatToDo() {
        assertThat(warning(Duration.ofDays(29)))
                .isEqualTo("cert_file /etc/s1.pem expires on 2026-12-01; replace it and run reload");
        assertThat(warning(Duration.ofSeconds(-1)))
                .isEqualTo("cert_file /etc/s1.pem expired on 2026-12-01; replace it and run reload");
    }

    @Test
    void usesTheEarliestChainExpiryAndTheLatestCaExpiry() {
        X509Certificate shortLived = certificate(Duration.ofDays(1));
        X509Certificate longLived = certificate(Duration.ofDays(9));
        List<X509Certificate> both = List.of(longLived, shortLived);
        assertThat(CertificateExpiry.ofChain("a", both).notAfter())
                .isEqualTo(shortLived.getNotAfter().toInstant());
        assertThat(CertificateExpiry.ofCas("ca_file", "a", both, List.of()).notAfter())
                .isEqualTo(longLived.getNotAfter().toInstant());
    }

    @Test
    void usesTheCasThatTheCertificateDependsOn() throws TlsException {
        EphemeralCa root = new EphemeralCa("root");
        KeyPair keys = CertificateAuthority.newKeys();
        IntFunction<X509Certificate> issuerForHours = hours -> root.sign(
                EphemeralCa.content("n", Duration.ZERO, Duration.ofHours(hours))
                        .authority()
                        .build(),
                keys.getPublic());
        X509Certificate issuer = issuerForHours.apply(2);
        X509Certificate renewed = issuerForHours.apply(5);
        X509Certificate leaf = CertificateAuthority.of(issuer.getSubjectX500Principal(), keys)
                .sign(
                        EphemeralCa.content("leaf").build(),
                        CertificateAuthority.newSerial(),
                        CertificateAuthority.newKeys().getPublic());

        assertLimitedBy(issuer, leaf, root.certificate());
        assertLimitedBy(renewed, leaf, root.certificate(), issuer);
        assertLimitedBy(root.certificate(), leaf, issuerForHours.apply(100));
        // These have the issuer's name, but other keys.
        assertLimitedBy(issuer, leaf, certificate(Duration.ofDays(9)), certificate(Duration.ZERO));
    }

    private static void assertLimitedBy(X509Certificate expected, X509Certificate leaf, X509Certificate... others) {
        List<X509Certificate> cas = Lists.concat(List.of(others), List.of(expected));
        assertThat(CertificateExpiry.ofCas("ca_file", "a", cas, List.of(leaf)).notAfter())
                .isEqualTo(expected.getNotAfter().toInstant());
    }

    private static X509Certificate certificate(Duration lifetime) {
        EphemeralCa ca = new EphemeralCa("authority");
        return ca.sign(
                EphemeralCa.content("n", Duration.ofHours(-1), lifetime).build(),
                ca.certificate().getPublicKey());
    }

    @Test
    void theMetricCoversTheCa() {
        ManualClock clock = new ManualClock();
        ManualTimers timers = new ManualTimers(clock);
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        List<CertificateExpiry> files = List.of(
                new CertificateExpiry("cert_file", "/own.pem", now.plusSeconds(900)),
                new CertificateExpiry("ca_file", "/ca.pem", now.plusSeconds(500)));
        try (Metrics metrics = ManualMetrics.create(clock, timers)) {
            new CertificateExpiryMonitor(() -> files, ExpiryThresholds.NONE, clock, timers, metrics).begin();
            assertThat(new String(metrics.json(), StandardCharsets.UTF_8)).contains("cert.expiry\",\"Value\":500");
        }
    }

    @Test
    void anIssuedCertificateCountsInConsulsMetricButDoesNotHideTheFiles(@TempDir Path directory) throws Exception {
        ManualClock clock = new ManualClock();
        ManualTimers timers = new ManualTimers(clock);
        EphemeralCa ca = new EphemeralCa("authority");
        Path caFile = Files.writeString(directory.resolve("ca.pem"), PemText.of(ca.certificate()));
        AgentTls tls = AgentTls.load(ConfigFixture.dev(
                "server = false auto_encrypt { tls = true }",
                "tls { defaults { ca_file = " + GoQuote.quote(caFile.toString()) + " } }"));
        KeyPair keys = CertificateAuthority.newKeys();
        X509Certificate issued = ca.sign(
                EphemeralCa.content("n", Duration.ofHours(-1), Duration.ofMinutes(10))
                        .build(),
                keys.getPublic());
        tls.use(new AutoTls(new Identity(List.of(issued), keys.getPrivate()), List.of(), List.of(), false));
        Instant now = issued.getNotAfter().toInstant().minusSeconds(500);
        clock.stepWall(Duration.between(Instant.ofEpochMilli(clock.wallMillis()), now));
        long caSeconds = ca.certificate().getNotAfter().toInstant().getEpochSecond() - now.getEpochSecond();

        try (Metrics metrics = ManualMetrics.create(clock, timers)) {
            var monitor = new CertificateExpiryMonitor(tls::expiries, ExpiryThresholds.NONE, clock, timers, metrics);
            monitor.begin();

            assertThat(new String(metrics.json(), StandardCharsets.UTF_8))
                    .contains("cert.expiry\",\"Value\":500,", "file_expiry\",\"Value\":" + caSeconds + ",");
            assertThat(monitor.stats())
                    .containsEntry(
                            "cert_expiry", issued.getNotAfter().toInstant().toString());
        }
        assertThat(tls.expiries().getLast().level(ExpiryThresholds.DEFAULT, Instant.ofEpochMilli(clock.wallMillis())))
                .isNull();
    }

    @Test
    void warnsDailyAndReportsTheRemainingTime() {
        ManualClock clock = new ManualClock();
        ManualTimers timers = new ManualTimers(clock);
        Instant begin = Instant.ofEpochMilli(clock.wallMillis());
        List<CertificateExpiry> files = List.of(
                new CertificateExpiry("cert_file", "/own.pem", begin.plus(Duration.ofDays(31))),
                new CertificateExpiry("ca_file", "/ca.pem", begin.plus(Duration.ofDays(900))));
        List<String> lines = new CopyOnWriteArrayList<>();
        try (Metrics metrics = ManualMetrics.create(clock, timers);
                LogSystem.Attachment _ = LogSystem.current()
                        .attach(
                                Level.WARN,
                                LogFormat.TEXT,
                                line -> lines.add(new String(line, StandardCharsets.UTF_8)))) {
            CertificateExpiryMonitor monitor =
                    new CertificateExpiryMonitor(() -> files, ExpiryThresholds.DEFAULT, clock, timers, metrics);
            monitor.begin();
            timers.advance(Duration.ofHours(23));
            assertThat(lines).isEmpty();
            assertThat(monitor.stats()).containsEntry("cert_state", "valid");
            timers.advance(Duration.ofDays(3));
            assertThat(lines).hasSize(2).allMatch(line -> line.contains("cert_file /own.pem expires on "));
            timers.advance(Duration.ofDays(30));
            assertThat(lines.getLast()).contains("[ERROR]", "cert_file /own.pem expired on ");
            assertThat(monitor.stats()).containsEntry("cert_state", "expired");
            assertThat(new String(metrics.json(), StandardCharsets.UTF_8))
                    .contains("\"consul.agent.tls.cert.expiry\",\"Value\":-");
        }
    }
}
