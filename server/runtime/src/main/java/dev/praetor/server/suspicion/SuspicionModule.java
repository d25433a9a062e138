package dev.praetor.server.suspicion;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.NoGossipTag;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Nothing;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.members.AllMembers;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.catalog.CheckKey;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Passes the evidence from agents and gossip to the {@link SuspicionTask}. Thread-safe. */
public final class SuspicionModule implements ServerModule {

    private final Predicate<Member> restarting;
    private volatile @Nullable SuspicionTask task;

    /** @param restarting whether a member is in a planned restart, during which its applications keep running */
    public SuspicionModule(Predicate<Member> restarting) {
        this.restarting = restarting;
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        SuspicionTask created = registry.leaderTask(
                "suspicion",
                executor -> new SuspicionTask(context.consensus(), context.clock(), context.timers(), executor));
        task = created;
        registry.method(CatalogMethods.OVERDUE, (report, _) -> {
            Lists.orEmpty(report.overdue())
                    .forEach(id -> created.raise(new CheckKey(report.node(), id), SuspicionTask.SHORT_LEASE));
            Lists.orEmpty(report.recovered()).forEach(id -> created.refute(new CheckKey(report.node(), id)));
            return Reply.of(Responses.unshared(Nothing.INSTANCE));
        });
        context.pools().lanEvents().add(new Gossip(created, context.members(), restarting));
    }

    /** Valid once the module is registered. */
    public SuspicionTask task() {
        return Objects.requireNonNull(task);
    }

    /** Returns whether a check is a mark that the leader still needs. */
    public boolean holds(CheckKey check) {
        return task().holds(check);
    }

    private record Gossip(SuspicionTask task, AllMembers members, Predicate<Member> restarting)
            implements PoolListener {

        @Override
        public void suspected(String name) {
            // An agent that has changed to heartbeats is silent only in the pool.
            if (members.membersNamed(name).stream()
                    .noneMatch(member -> restarting.test(member) || NoGossipTag.isSet(member))) {
                task.raise(healthOf(name), SuspicionTask.LONG_LEASE);
            }
        }

        @Override
        public void refuted(String name) {
            task.refute(healthOf(name));
        }

        @Override
        public void member(MemberEvent event) {
            CheckKey health = healthOf(event.member().name());
            switch (event.kind()) {
                case JOINED -> task.expireIn(health, Duration.ZERO);
                case FAILED, LEFT, REAPED -> task.expireIn(health, SuspicionTask.SHORT_LEASE);
                case UPDATED -> {}
            }
        }

        @Override
        public void event(UserEvent event) {}

        private static CheckKey healthOf(String node) {
            return new CheckKey(node, HealthCheck.SERF_HEALTH);
        }
    }
}
