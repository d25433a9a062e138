package dev.praetor.agent.join;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** The background jobs that keep an enrolled agent's view of its cluster current. Used only by the agent's owner. */
public final class MembershipJobs {

    private final EnrolledAgent agent;
    private final @Nullable MembershipFiles files;
    private final List<Future<?>> jobs = new ArrayList<>();
    private volatile @Nullable MembershipRecorder recorder;

    /** Applies the stored DNS setting. */
    public MembershipJobs(EnrolledAgent agent) {
        this.agent = agent;
        files = MembershipFiles.of(agent.config().get());
        agent.tokens().useEnrolledForDns(files != null && files.isDnsEnabled());
    }

    /** Does nothing if the agent was set up manually. Call once, after {@link GossipPools#join}. */
    public void start(GossipPools gossip, ExecutorService blocking) {
        if (files == null) {
            return;
        }
        if (agent.config().get().node().server()) {
            run(new KeyRotationSnapshot(agent, gossip.pools().lan()), "failed to take a Raft snapshot", blocking);
        }
        MembershipRecorder started = new MembershipRecorder(agent, files, gossip);
        recorder = started;
        if (gossip.heartbeats() == null) {
            run(
                    new ClusterRejoin(agent, files, gossip, started::isConnected),
                    "failed to rejoin the cluster",
                    blocking);
        }
        run(started, "failed to store the server list and gossip keys", blocking);
        run(new DnsAccess(agent, files, gossip), "failed to store the DNS setting", blocking);
    }

    /** Returns the finding for {@code doctor}, or none unless the jobs are running. Thread-safe. */
    public List<Observation> findings() {
        MembershipRecorder running = recorder;
        if (running == null || files == null) {
            return List.of();
        }
        String node = agent.config().get().node().name();
        String error = running.error();
        boolean gossips = agent.config().get().get(GossipKeys.LAN_ENABLED);
        String stored = gossips ? "its server list and gossip keys" : "its server list";
        if (gossips && !running.isConnected()) {
            return List.of(Problem.GOSSIP_ISOLATED.observed(node + " gossips with too few servers"));
        }
        return List.of(
                error.isEmpty()
                        ? Observation.ok("membership", node + " keeps " + stored + " current")
                        : Problem.MEMBERSHIP_NOT_STORED.observed(
                                node + " cannot store " + stored + ": " + error,
                                files.directory().toString()));
    }

    private void run(Routine routine, String failure, ExecutorService blocking) {
        jobs.add(blocking.submit(() -> routine.repeat(failure)));
    }

    public void stop() {
        jobs.forEach(job -> job.cancel(true));
    }
}
