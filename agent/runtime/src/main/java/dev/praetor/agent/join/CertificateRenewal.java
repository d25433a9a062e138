package dev.praetor.agent.join;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.Validity;
import dev.praetor.base.tls.TlsException;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterTrust;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.protocol.JoinMethods;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.server.join.NodeClaim;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.join.JoinTables;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the agent's key and certificate at half-life, when it is not valid yet, and when its address or the CA has
 * changed. Thread-safe.
 */
final class CertificateRenewal implements Routine {

    private static final Logger LOG = LoggerFactory.getLogger("agent.enrollment");

    /** Bounds the delay after a clock change or a suspended machine. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(10);

    private static final Duration MIN_DELAY = Duration.ofSeconds(1);

    private final EnrolledAgent agent;
    private final CredentialFiles files;

    /** Servers may omit an address or the index, so a missing one causes only one renewal per start. */
    @GuardedBy("this")
    private boolean renewed;

    CertificateRenewal(EnrolledAgent agent, CredentialFiles files) {
        this.agent = agent;
        this.files = files;
    }

    @Override
    public synchronized Duration runOnce() throws IOException, InterruptedException {
        ClusterTrust trust = files.trustFile().read();
        if (!Objects.equals(trust, agent.tls().clusterTrust())) {
            loadFiles();
        }
        CredentialFiles.Credentials credentials = files.readCredentialsValidAt(agent.now());
        Certificate certificate = credentials.certificate();
        ensureLoaded(certificate);
        if (!agent.now().isBefore(halfLife(certificate))
                || Validity.isPostdated(certificate.notBefore(), agent.now())
                || (trust != null && trust.requiresReissue(certificate))
                || (!renewed && (lacksAddress(certificate) || lacksIndex(certificate)))) {
            certificate = renew(credentials, trust);
            ensureLoaded(certificate);
        }
        long millis = Duration.between(agent.now(), halfLife(certificate)).toMillis();
        return Duration.ofMillis(Math.clamp(millis, MIN_DELAY.toMillis(), MAX_DELAY.toMillis()));
    }

    private static Instant halfLife(Certificate certificate) {
        return certificate
                .notBefore()
                .plus(Duration.between(certificate.notBefore(), certificate.notAfter())
                        .dividedBy(2));
    }

    /** Without the index, servers enforce a revocation only while they have a leader. */
    private static boolean lacksIndex(Certificate certificate) {
        NodeClaim claim = NodeClaim.of(certificate.names().uris());
        return claim != null && claim.index().isEmpty();
    }

    private boolean lacksAddress(Certificate certificate) {
        return !certificate
                .names()
                .addresses()
                .containsAll(CredentialFiles.addresses(agent.config().get()));
    }

    @GuardedBy("this")
    private Certificate renew(CredentialFiles.Credentials current, @Nullable ClusterTrust trust)
            throws IOException, InterruptedException {
        RuntimeConfig config = agent.config().get();
        if (!config.node().server() && agent.now().isAfter(current.certificate().notAfter())) {
            throw new IOException("the certificate expired at "
                    + current.certificate().notAfter() + "; join the cluster again with a new join token");
        }
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        String chain = config.node().server()
                ? signLocally(current.certificate(), key, config)
                : agent.call(JoinMethods.RENEW, current, CredentialFiles.signingRequest(key, config));
        requireCurrentCa(Certificate.parseAll(chain), current.certificate(), trust);
        if (!config.node().server()) {
            files.keepAsSpare();
        }
        files.writeCredentials(chain, key);
        renewed = true;
        Certificate certificate = Certificate.parse(chain);
        loadFiles();
        LOG.atInfo().addKeyValue("expires", certificate.notAfter()).log("renewed the agent's certificate");
        return certificate;
    }

    /** A server that is behind may sign with a CA that the others have retired. */
    private static void requireCurrentCa(List<Certificate> chain, Certificate current, @Nullable ClusterTrust trust)
            throws IOException {
        boolean fromNewest =
                trust != null && chain.getFirst().isIssuedBy(trust.cas().getFirst());
        if (!fromNewest && chain.stream().noneMatch(current::isIssuedBy)) {
            throw new IOException("the signing server has not received the current cluster CA yet");
        }
    }

    /** A server has the CA's key, so it needs neither a quorum nor a certificate that is still valid. */
    private String signLocally(Certificate current, SigningKey key, RuntimeConfig config) throws IOException {
        Consensus consensus = agent.consensus().get();
        StateSnapshot state = consensus == null ? null : consensus.snapshot();
        ClusterAuthority authority = state == null ? null : JoinTables.authority(state);
        if (state == null || authority == null) {
            throw new IOException("this server has not received the cluster CA yet");
        }
        EnrolledNode node = NodeCertificates.holder(state, current);
        return NodeCertificates.issue(authority, node, key.publicKey(), CredentialFiles.addresses(config), agent.now());
    }

    /** A configuration reload that overlaps a renewal can install the previous certificate again. */
    private void ensureLoaded(Certificate certificate) throws IOException {
        String file = files.certificateFile().toString();
        if (agent.tls().expiries().stream()
                .anyMatch(loaded ->
                        loaded.file().equals(file) && !loaded.notAfter().equals(certificate.notAfter()))) {
            loadFiles();
        }
    }

    private void loadFiles() throws IOException {
        try {
            agent.tls().prepareReload(agent.config().get()).run();
        } catch (TlsException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
