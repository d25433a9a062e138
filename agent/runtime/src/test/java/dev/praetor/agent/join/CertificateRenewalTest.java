package dev.praetor.agent.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.config.ConfigFixture;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.tls.CertificateExpiry;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.PemText;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterTrust;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.machine.StateMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateRenewalTest {

    private static final CommitListener NO_LISTENER = new CommitListener() {
        @Override
        public void committed(StateSnapshot snapshot, ChangeSet changes) {}

        @Override
        public void replaced(StateSnapshot snapshot) {}
    };

    private final ManualClock clock = new ManualClock();
    private final Instant now = Instant.ofEpochMilli(clock.wallMillis());
    private final ClusterAuthority authority = NodeCertificates.newAuthority("dc1", "consul", Duration.ofDays(90), now);
    private final EnrolledNode node = new EnrolledNode("s1", UUID.randomUUID().toString(), true, 8501, 0);

    private LocalConsensus startCluster() {
        StateMachine machine = new StateMachine();
        machine.apply(
                1,
                new Command(
                        JoinStateModule.ENROLLMENT,
                        EnrollmentCommand.init(authority, node, NodeTokens.create(node, "dc1", now))));
        return LocalConsensus.singleNode(
                new Member(node.id(), "127.0.0.1:8300", true), machine, NO_LISTENER, clock, new ManualTimers(clock));
    }

    @Test
    void aServerWithAnOldStateNeitherTrustsNorSignsWithARetiredCa(@TempDir Path directory) throws Exception {
        ClusterAuthority next = NodeCertificates.newAuthority("dc1", "consul", Duration.ofDays(90), now);
        String added = PemText.of(new EphemeralCa("added by the operator").certificate());
        CredentialFiles files = new CredentialFiles(directory);
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        files.writeCredentials(NodeCertificates.issue(next, node, key.publicKey(), List.of(), now), key);
        Path caFile = Files.writeString(directory.resolve("ca.pem"), authority.certificate() + added);
        RuntimeConfig config = ConfigFixture.dev(
                "tls { defaults { ca_file = %1$s cert_file = %2$s key_file = %2$s } } enrollment { directory = %3$s }"
                        .formatted(
                                GoQuote.quote(caFile.toString()),
                                GoQuote.quote(files.certificateFile().toString()),
                                GoQuote.quote(directory.toString())));
        AgentTls tls = AgentTls.load(config);
        files.trustFile()
                .write(new ClusterTrust(
                        Certificate.parse(next.certificate()).sha256(),
                        CaRotation.DONE,
                        next.certificate(),
                        "",
                        List.of(Certificate.parse(authority.certificate()).sha256())));
        try (LocalConsensus consensus = startCluster()) {
            CertificateRenewal renewal = new CertificateRenewal(
                    new EnrolledAgent(() -> config, null, () -> consensus, tls, new AgentTokens(null), clock), files);
            clock.stepWall(Duration.ofDays(60));

            assertThatThrownBy(renewal::runOnce).hasMessageContaining("has not received the current cluster CA");

            assertThat(files.readCredentials().certificate().key()).isEqualTo(key.publicKey());
            assertThat(tls.internalCas()).containsExactly(next.certificate(), added);
        }
    }

    @Test
    void aServerReplacesTheCertificateThatItSignedWhileItsClockWasAhead(@TempDir Path directory) throws Exception {
        CredentialFiles files = new CredentialFiles(directory);
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        files.writeCredentials(NodeCertificates.issue(authority, node, key.publicKey(), List.of(), now), key);
        String file = GoQuote.quote(files.certificateFile().toString());
        RuntimeConfig config =
                ConfigFixture.dev("tls { defaults { cert_file = " + file + " key_file = " + file + " } }");
        AgentTls tls = AgentTls.load(config);
        try (LocalConsensus consensus = startCluster()) {
            // A server signs its own certificate, so it needs no router.
            CertificateRenewal renewal = new CertificateRenewal(
                    new EnrolledAgent(() -> config, null, () -> consensus, tls, new AgentTokens(null), clock), files);
            for (int days : List.of(60, -60)) {
                clock.stepWall(Duration.ofDays(days));
                renewal.runOnce();
                Instant backdated = Instant.ofEpochSecond(clock.wallMillis() / 1000 - 300);
                assertThat(files.readCredentials().certificate().notBefore()).isEqualTo(backdated);
                assertThat(tls.expiries())
                        .extracting(CertificateExpiry::notBefore)
                        .containsOnly(backdated);
            }
        }
    }
}
