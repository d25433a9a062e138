package dev.praetor.agent.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.file.FileAccess;
import dev.praetor.base.go.FileErrors;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.ClusterTrust;
import dev.praetor.model.join.IndexedClusterTrust;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ClusterCaMethods;
import dev.praetor.state.join.RotationTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does this agent's part in each phase of a CA rotation, and confirms it once it is on disk. Owned by one thread. */
final class RotationFollower implements Routine {
    private static final Logger LOG = LoggerFactory.getLogger("agent.enrollment");

    private final EnrolledAgent agent;
    private final CredentialFiles files;
    private final CertificateRenewal renewal;
    private final TrustWatch watch;

    RotationFollower(EnrolledAgent agent, CredentialFiles files, CertificateRenewal renewal) {
        this.agent = agent;
        this.files = files;
        this.renewal = renewal;
        this.watch = new TrustWatch(this::read, agent.config().get().node().server());
    }

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        IndexedClusterTrust response;
        try {
            response = watch.next();
        } catch (IOException e) {
            // Other components report unreachable servers.
            return watch.delay();
        }
        ClusterTrust trust = response.trust();
        try {
            if (trust != null) {
                follow(trust);
            }
        } catch (IOException | RuntimeException e) {
            watch.forget();
            throw e;
        }
        return watch.delay();
    }

    private IndexedClusterTrust read(QueryOptions options) throws IOException, InterruptedException {
        DCSpecificRequest request = new DCSpecificRequest(
                agent.config().get().node().datacenter(), null, QuerySourceCodec.ZERO, "", options);
        return agent.router()
                .call(ClusterCaMethods.TRUST, request, Caller.SELF)
                .await()
                .value();
    }

    private void follow(ClusterTrust trust) throws IOException, InterruptedException {
        if (!trust.equals(files.trustFile().read())) {
            files.trustFile().write(trust);
            LOG.atInfo()
                    .addKeyValue("phase", trust.phase())
                    .addKeyValue("ca", trust.id())
                    .log("following the cluster CA rotation");
        }
        renewal.runOnce();
        updateCaFile();
        if (!trust.phase().equals(CaRotation.DONE)) {
            requireReplicated(trust);
            agent.call(ClusterCaMethods.CONFIRM, files.readCredentials(), trust.step());
        }
    }

    /** Any server may be the only survivor of a lost quorum, so it must have the phase in its own log. */
    private void requireReplicated(ClusterTrust trust) throws IOException {
        Consensus consensus = agent.consensus().get();
        if (agent.config().get().node().server()
                && (consensus == null
                        || !RotationTables.step(consensus.snapshot()).equals(trust.step()))) {
            throw new IOException("this server has not replicated phase " + trust.phase() + " yet");
        }
    }

    /** Keeps the {@code ca.pem} of {@code init} and {@code join} current for local clients, if the agent may write it. */
    private void updateCaFile() {
        Path file = files.directory().resolveSibling("ca.pem");
        Path temporary = file.resolveSibling("ca.pem" + DurableFile.TEMPORARY_SUFFIX);
        byte[] cas = String.join("", agent.tls().internalCas()).getBytes(UTF_8);
        try {
            if (file.toString().equals(agent.config().get().tls().internalRpc().caFile())
                    && !Arrays.equals(cas, Files.readAllBytes(file))) {
                Files.deleteIfExists(temporary);
                DurableFile.create(temporary, cas, "rw-r--r--");
                FileAccess.of(file).ifPresent(access -> access.applyTo(temporary));
                DurableFile.syncAttributes(temporary);
                DurableFile.rename(temporary, file);
            }
        } catch (IOException e) {
            LOG.atDebug()
                    .addKeyValue("file", file)
                    .addKeyValue("error", FileErrors.reason(e))
                    .log("did not update the CA file");
        }
    }
}
