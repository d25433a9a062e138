package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.doctor.FeatureChecks;
import dev.praetor.agent.join.EnrolledAgent;
import dev.praetor.agent.join.MembershipJobs;

/** Keeps the credentials and membership of an agent from {@code init} or {@code join} current. */
final class EnrollmentModule {

    private EnrollmentModule() {}

    /** Returns the checks for {@code doctor}. */
    static FeatureChecks install(AgentContext agent) {
        EnrolledAgent enrolled =
                new EnrolledAgent(agent::current, agent.router, agent::consensus, agent.tls, agent.tokens, agent.clock);
        agent.lifecycle.onStop(Stop.JOBS, enrolled.start(agent.blocking));
        MembershipJobs membership = new MembershipJobs(enrolled);
        agent.lifecycle.onStart(Start.JOIN, () -> membership.start(agent.gossip.created(), agent.blocking));
        agent.lifecycle.onStop(Stop.JOBS, membership::stop);
        return new FeatureChecks(agent.config, enrolled, membership, agent.permissions, agent::pools, () -> {
            Core core = agent.core.ifCreated();
            return core != null && core.isDnsInOutage();
        });
    }
}
