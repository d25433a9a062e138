package dev.praetor.server.cleanup;

import dev.praetor.gossip.Member;
import dev.praetor.protocol.settings.CleanupSettings;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Dead node cleanup. Thread-safe once registered. */
public final class CleanupModule implements ServerModule {

    private final Predicate<Member> restarting;
    private @Nullable NodeCleanup task;

    /** @param restarting whether a member is in a planned restart, and must not be removed yet */
    public CleanupModule(Predicate<Member> restarting) {
        this.restarting = restarting;
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        task = registry.leaderTask(
                "node_cleanup",
                executor -> new NodeCleanup(
                        context.consensus(),
                        context.members(),
                        restarting,
                        context.clock(),
                        context.timers(),
                        executor));
        context.members().events().add(task);
        context.members().events().add(new ReturningClients(task, context.consensus(), context.events()));
    }

    /** Sets the values that apply while this server is the leader. */
    public void configure(CleanupSettings settings) {
        Objects.requireNonNull(task).configure(settings);
    }

    /** Returns whether a node that is not a member must stay in the catalog for now. Call on the leader's executor. */
    public boolean keeps(String node) {
        return task != null && task.keeps(node);
    }

    public boolean enabled() {
        return task != null && task.enabled();
    }

    /** Returns whether this server is the leader and has paused cleanup because of a mass failure. */
    public boolean paused() {
        return task != null && task.paused();
    }
}
