package dev.praetor.server.clock;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.time.Duration;
import java.util.List;

/** Maintains the server's {@link ExpiryClock}. It must precede the modules whose leader tasks delete expired data. */
public record ClockModule(ExpiryClock expiry) implements ServerModule {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("clock", (_, _) -> expiry.observe(), _ -> {});
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        // The servers of an in-memory cluster share one clock.
        if (context.tools().links() != null && context.consensus().recovery() != null) {
            registry.leaderTask(
                    "clock_survey",
                    executor -> new ClockSurvey(
                            () -> peerTimes(context), context.clock(), expiry, context.timers(), executor));
        }
    }

    private static List<Reply<Long>> peerTimes(ServerContext context) {
        return context.consensus().members().stream()
                .filter(member -> !member.id().equals(context.settings().nodeId()))
                .map(member -> context.peers()
                        .call(member.id(), RecoveryMethods.STATUS, DCSpecificRequestCodec.ZERO, TIMEOUT)
                        .map(ServerStatus::wallMillis))
                .toList();
    }
}
