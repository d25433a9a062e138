package dev.praetor.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.template.LocalHost;
import dev.praetor.agent.tls.CertificateExpiry;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentChecksTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);
    private static final Duration LIFETIME = Duration.ofDays(90);

    private static RuntimeConfig load(String settings) throws ConfigException {
        ConfigSources sources =
                new ConfigSources(true, Map.of(), Map.of(), List.of(), "", List.of(settings), List.of(), "host");
        return ConfigLoader.load(sources, new HostAddresses(new LocalHost(List.of(), "")));
    }

    private static List<String> levels(String settings, Instant expiry, boolean hasGossipKey, long freePercent)
            throws ConfigException {
        List<CertificateExpiry> certificates = List.of(
                new CertificateExpiry("ca_file", "ca.pem", NOW.plus(Duration.ofDays(900))),
                new CertificateExpiry("cert_file", "cert.pem", expiry.minus(LIFETIME), expiry, false));
        return new AgentChecks(
                        load(settings), certificates, hasGossipKey, false, new DiskUsage("host", freePercent, 100), NOW)
                .findings().stream()
                        .map(finding -> finding.id() + " " + finding.level())
                        .toList();
    }

    @Test
    void passesASecureAgent() throws ConfigException {
        String settings =
                "acl { enabled = true }\ntls { internal_rpc { verify_incoming = true, verify_outgoing = true } }";

        assertThat(levels(settings, NOW.plus(Duration.ofDays(30)), true, 5))
                .containsExactly("disk ok", "certificates ok", "tls ok", "gossip ok", "acl ok");
    }

    @Test
    void reportsEveryProblem() throws ConfigException {
        String settings = "encrypt_verify_incoming = false\ntls { internal_rpc { verify_outgoing = true } }";

        assertThat(levels(settings, NOW.minusSeconds(1), true, 4))
                .containsExactly("disk fail", "certificates fail", "tls warn", "gossip warn", "acl warn");
    }

    @Test
    void anExpiredCertificateExplainsNoOutageThatAServerReported() throws ConfigException {
        RuntimeConfig config = load("tls { internal_rpc { verify_outgoing = true, cert_file = \"cert.pem\" } }");
        List<CertificateExpiry> expired = List.of(new CertificateExpiry("cert_file", "cert.pem", NOW.minusSeconds(1)));
        DiskUsage disk = new DiskUsage("host", 50, 100);

        assertThat(new AgentChecks(config, expired, true, false, disk, NOW).findings())
                .extracting(Observation::problem)
                .contains(Problem.RPC_CERTIFICATE_EXPIRED);
        assertThat(new AgentChecks(config, expired, true, true, disk, NOW).findings())
                .extracting(Observation::problem)
                .contains(Problem.CERTIFICATE_EXPIRED);
    }

    @Test
    void reportsACertificateThatIsNotValidYet() throws ConfigException {
        assertThat(levels("", NOW.plus(LIFETIME), true, 5)).contains("certificates ok");
        assertThat(levels("", NOW.plus(LIFETIME).plusSeconds(1), true, 5)).contains("certificates fail");
    }

    @ParameterizedTest
    @CsvSource({
        "ca_file, false, 30, ",
        "ca_file, false, 29, CERTIFICATE_EXPIRING",
        "cert_file, false, 0, CERTIFICATE_EXPIRING",
        "cert_file, true, 20, ",
        "cert_file, true, 19, RENEWAL_FAILING",
        "ca_file, true, 19, "
    })
    void warnsBeforeAFileExpires(String setting, boolean automatic, int daysLeft, @Nullable Problem expected)
            throws ConfigException {
        Instant end = NOW.plus(Duration.ofDays(daysLeft));
        var file = new CertificateExpiry(setting, "a.pem", end.minus(Duration.ofDays(60)), end, automatic);
        assertThat(new AgentChecks(load(""), List.of(file), true, false, new DiskUsage("host", 50, 100), NOW)
                        .findings())
                .filteredOn(finding -> finding.id().equals("certificates"))
                .extracting(Observation::problem)
                .containsExactly(expected);
    }
}
