package dev.praetor.server.endpoint.agentless;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.Method;
import dev.praetor.server.agentless.CheckTracker;
import dev.praetor.server.agentless.RestoredDefinitions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.RecentLeadership;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.catalog.AgentlessNode;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.table.StateReader;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Registrations that the cluster owns, and the settings and tracker of all checks without an agent. Thread-safe. */
public final class AgentlessModule implements ServerModule {

    private final List<Runnable> settingsListeners = new CopyOnWriteArrayList<>();
    private volatile AgentlessSettings settings = AgentlessSettings.OFF;
    private volatile @Nullable CheckTracker tracker;

    // The inputs of the settings.
    @GuardedBy("this")
    private AgentlessSettings configured = AgentlessSettings.OFF;

    @GuardedBy("this")
    private boolean apiStated;

    private volatile boolean ownsInstances;

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("agentless_settings", (state, _) -> observe(state), this::observe);
        listeners.add(
                "check_tracker",
                (state, changes) -> {
                    CheckTracker current = tracker;
                    if (current != null) {
                        current.committed(state, changes);
                    }
                },
                _ -> {});
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Consensus consensus = context.consensus();
        tracker = registry.leaderTask(
                "check_tracker",
                executor -> new CheckTracker(
                        consensus,
                        this::settings,
                        context.failingEntries().of("update of check results"),
                        context.clock(),
                        context.timers(),
                        executor));
        registry.leaderTask(
                "restored_checks", executor -> new RestoredDefinitions(consensus, context.timers(), executor));
        AgentlessRegister register = new AgentlessRegister(
                context.datacenter(), context.proposals(), tracker(), new VirtualIpActivation(context));
        AgentlessReads reads = new AgentlessReads(context.watches(), tracker());
        BooleanSupplier serving = () -> settings.agentApi() && !AgentlessNode.isTaken(consensus.snapshot());
        implementWhile(() -> settings.agentApi(), registry, AgentlessMethods.REGISTER, register);
        implementWhile(serving, registry, AgentlessMethods.DEREGISTER, new AgentlessDeregister(context.proposals()));
        implementWhile(
                serving,
                registry,
                AgentlessMethods.UPDATE,
                new AgentlessUpdate(tracker(), new RecentLeadership(consensus, context.clock())));
        implementWhile(serving, registry, AgentlessMethods.GET, reads::get);
        implementWhile(serving, registry, AgentlessMethods.LIST, reads::list);
    }

    /** Implements a method that returns its zero value unless it is enabled. */
    private static <Q, R> void implementWhile(
            BooleanSupplier enabled, ModuleRegistry registry, Method<Q, R> method, ServiceMethod<Q, R> endpoint) {
        registry.method(
                method,
                (request, permissions) -> enabled.getAsBoolean()
                        ? endpoint.call(request, permissions)
                        : Reply.of(Responses.unshared(method.replyCodec().zero())));
    }

    /** The node name is reserved once the feature is on or has created its node, unless an ordinary node still has it. */
    public boolean isNameReserved(StateReader state) {
        return (settings.agentApi()
                        || CatalogReads.node(state, Agentless.NODE) != null
                        || CheckDefinitions.existIn(state))
                && !AgentlessNode.isTaken(state);
    }

    /** Applies settings that state whether the agent API is on. */
    public void configure(AgentlessSettings changed) {
        configure(changed, true);
    }

    /**
     * Applies the cluster's settings.
     *
     * @param stated whether {@code agent_api} is set; if not, existing instances {@linkplain AgentlessSettings#suspend
     *     suspend} the settings
     */
    public void configure(AgentlessSettings changed, boolean stated) {
        synchronized (this) {
            configured = changed;
            apiStated = stated;
        }
        update();
    }

    private void observe(StateReader state) {
        boolean owns = CatalogReads.node(state, Agentless.NODE) != null
                && !AgentlessNode.isTaken(state)
                && (CheckDefinitions.existIn(state) || CatalogReads.hasServices(state, Agentless.NODE));
        if (owns != ownsInstances) {
            ownsInstances = owns;
            update();
        }
    }

    private void update() {
        synchronized (this) {
            AgentlessSettings changed = ownsInstances && !apiStated ? configured.suspend() : configured;
            if (changed.equals(settings)) {
                return;
            }
            settings = changed;
        }
        settingsListeners.forEach(Runnable::run);
    }

    public AgentlessSettings settings() {
        return settings;
    }

    /** Adds a listener that runs on any thread after the settings have changed. It must not block. */
    public void onSettings(Runnable listener) {
        settingsListeners.add(listener);
    }

    /** Available once this module is registered. */
    public CheckTracker tracker() {
        return Objects.requireNonNull(tracker);
    }
}
