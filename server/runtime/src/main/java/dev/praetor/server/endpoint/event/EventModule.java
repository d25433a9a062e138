package dev.praetor.server.endpoint.event;

import dev.praetor.protocol.InternalMethods;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** User events, and the event that announces a new leader. */
public final class EventModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.method(InternalMethods.EVENT_FIRE, new InternalEventFire(context.events()));
        registry.leaderTask(
                "leader_event",
                _ -> new NewLeaderEvent(context.events(), context.settings().nodeName()));
    }
}
