package dev.praetor.agent.join;

import dev.praetor.agent.cluster.GossipPools;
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
        run(new DnsAccess(agent, files, gossip), "failed to store the DNS setting", blocking);
        if (agent.config().get().node().server()) {
            run(new DnsPolicyLinker(agent, files), "failed to enable DNS for enrolled agents", blocking);
        }
    }

    private void run(Routine routine, String failure, ExecutorService blocking) {
        jobs.add(blocking.submit(() -> routine.repeat(failure)));
    }

    public void stop() {
        jobs.forEach(job -> job.cancel(true));
    }
}
