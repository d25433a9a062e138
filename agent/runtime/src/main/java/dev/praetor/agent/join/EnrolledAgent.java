package dev.praetor.agent.join;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.join.NodeProof;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an agent that keep its credentials valid. Thread-safe.
 *
 * @param config the current configuration, replaced on reload
 * @param consensus returns null on a client agent, and while a server is starting
 */
public record EnrolledAgent(
        Supplier<RuntimeConfig> config,
        Router router,
        Supplier<@Nullable Consensus> consensus,
        AgentTls tls,
        AgentTokens tokens,
        Clock clock) {

    /**
     * Loads the agent token and starts the background jobs, if {@code init} or {@code join} set up this agent.
     *
     * @param blocking runs the jobs
     * @return stops the jobs
     */
    public Runnable start(ExecutorService blocking) {
        CredentialFiles files = CredentialFiles.of(config.get());
        if (files == null) {
            return () -> {};
        }
        EnrolledIdentity.store(files, config.get().node().name());
        TokenReplacement token = TokenReplacement.load(this, files);
        CertificateRenewal certificate = new CertificateRenewal(this, files);
        List<Future<?>> jobs = new ArrayList<>();
        jobs.add(blocking.submit(() -> token.repeat("failed to replace the agent's ACL token")));
        jobs.add(blocking.submit(() -> certificate.repeat("failed to renew the agent's certificate")));
        RotationFollower rotations = new RotationFollower(this, files, certificate);
        jobs.add(blocking.submit(() -> rotations.repeat("failed to follow the cluster CA rotation")));
        if (config.get().node().server()) {
            jobs.add(blocking.submit(() -> new RevocationCheck(this).repeat("failed to check for removed nodes")));
            jobs.add(blocking.submit(() -> new ClusterCaSnapshot(this).repeat("failed to store the cluster CA")));
            jobs.add(blocking.submit(() -> new FirstStartCleanup(this, files).repeat("failed to delete the seed")));
        }
        return () -> jobs.forEach(job -> job.cancel(true));
    }

    Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    /** Calls a method with a request that is signed with the agent's key, and blocks until it responds. */
    String call(Method<NodeProof, String> method, CredentialFiles.Credentials credentials, String csr)
            throws IOException, InterruptedException {
        NodeProof proof =
                NodeProof.sign(method.name(), credentials.certificate().pem(), credentials.key(), csr, now());
        return router.call(method, proof, Caller.SELF).await().value();
    }
}
