package dev.praetor.server.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContentBuilder;
import dev.praetor.base.tls.CertificateUsage;
import dev.praetor.base.tls.ClientTrust;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsException;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.join.RotationTables;
import dev.praetor.state.machine.StateMachine;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RotationPlannerTest {
    private final Instant now = Instant.now();
    private final ClusterAuthority first = NodeCertificates.newAuthority("dc1", "consul", Duration.ofDays(1), now);
    private final EnrolledNode node = new EnrolledNode("s1", UUID.randomUUID().toString(), true, 8501, 0);
    private final EphemeralCa company = new EphemeralCa("company");
    private final StateMachine machine = new StateMachine();
    private long index;

    @BeforeEach
    void init() {
        machine.apply(
                ++index,
                new Command(
                        JoinStateModule.ENROLLMENT,
                        EnrollmentCommand.init(first, node, NodeTokens.create(node, "dc1", now))));
    }

    private void apply(Function<String, CaRotationCommand> atStep) {
        machine.apply(
                ++index,
                new Command(JoinStateModule.CA_ROTATION, atStep.apply(RotationTables.step(machine.snapshot()))));
    }

    private CaRotation plan(CaRotationOptions options) {
        return RotationPlanner.plan(machine.snapshot(), options, now);
    }

    /** Completes a rotation and returns the new CA. */
    private String rotate(CaRotationOptions options) {
        apply(step -> CaRotationCommand.start(step, plan(options)));
        for (int phase = 0; phase < 3; phase++) {
            apply(step -> CaRotationCommand.confirm(step, node));
            apply(CaRotationCommand::advance);
        }
        return JoinTables.authority(machine.snapshot()).certificate();
    }

    /** Returns why a peer that trusts only the given CA rejects a new certificate, or null. */
    private String rejection(String ca) throws TlsException {
        String chain = NodeCertificates.issue(
                JoinTables.authority(machine.snapshot()),
                node,
                SigningKey.generate(KeySpec.DEFAULT).publicKey(),
                List.of(),
                now);
        return ClientTrust.of(CaCertificates.certificates(ca.getBytes(UTF_8)))
                .rejection(
                        CaCertificates.certificates(chain.getBytes(UTF_8)).toArray(X509Certificate[]::new),
                        "server.dc1.consul");
    }

    private static CertificateContentBuilder validFor(Duration lifetime) {
        return EphemeralCa.content("own", Duration.ofHours(-1), lifetime);
    }

    private static CertificateContentBuilder ca() {
        return validFor(Duration.ofDays(30)).authority();
    }

    private CaRotationOptions own(CertificateContentBuilder content) throws Exception {
        KeyPair keys = CertificateAuthority.newKeys();
        return new CaRotationOptions(
                PemText.of(company.sign(content.build(), keys.getPublic())), PemText.ofPrivate(keys), true);
    }

    @Test
    void clientsWithOneOfTheLastFourCasAcceptNewCertificates() throws Exception {
        List<String> cas = Stream.generate(() -> rotate(CaRotationOptions.DEFAULT))
                .limit(5)
                .toList();

        for (String ca : cas) {
            assertThat(rejection(ca)).isNull();
        }
        assertThat(rejection(first.certificate())).contains("unknown authority");
        assertThat(rejection(rotate(new CaRotationOptions("", "", false)))).isNull();
        assertThat(rejection(cas.getLast())).contains("unknown authority");
    }

    @Test
    void rotatesToAnIntermediateCaOnceAndBack() throws Exception {
        CaRotationOptions own = own(ca().permittedDomain("consul").permittedDomain("localhost"));

        rotate(own);

        assertThat(rejection(own.certificate())).isNull();
        assertThat(plan(own)).isNull();
        rotate(new CaRotationOptions(first.certificate(), first.privateKey(), true));
        assertThat(rejection(first.certificate())).isNull();
        assertThat(rejection(own.certificate())).isNull();
    }

    @Test
    void rejectsACaThatWouldLockOutTheAgents() throws Exception {
        CaRotationOptions good = own(ca());
        Map.of(
                        own(validFor(Duration.ofDays(30))),
                        "CA:TRUE",
                        own(validFor(Duration.ofHours(2)).authority()),
                        "must be valid for the next 24 hours",
                        own(ca().permittedDomain("example.com")),
                        "not authorized to sign for this name",
                        own(ca().usage(CertificateUsage.SERVER)),
                        "incompatible key usage",
                        own(ca().usage(CertificateUsage.CLIENT)),
                        "incompatible key usage",
                        new CaRotationOptions(good.certificate(), first.privateKey(), true),
                        "does not match",
                        new CaRotationOptions(good.certificate() + first.certificate(), good.privateKey(), true),
                        "must be the issuer",
                        new CaRotationOptions(good.certificate(), "", true),
                        "PrivateKey: ",
                        new CaRotationOptions(good.privateKey(), good.certificate(), true),
                        "Certificate: ")
                .forEach((options, reason) -> assertThatThrownBy(() -> plan(options))
                        .hasMessageStartingWith(JoinErrors.INVALID)
                        .hasMessageContaining(reason));

        apply(step -> CaRotationCommand.start(step, plan(CaRotationOptions.DEFAULT)));
        assertThatThrownBy(() -> plan(good)).hasMessageContaining("a rotation to another CA is in progress");
    }
}
