package dev.praetor.server.restart;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Member;
import dev.praetor.model.heartbeat.RestartNotice;
import dev.praetor.protocol.RestartMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the notices of planned restarts. Thread-safe. */
public record RestartModule(RestartWindows windows) implements ServerModule {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** How long a frozen server can delay the agent's exit. */
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.method(
                RestartMethods.PLAN, (notice, _) -> plan(context, notice).map(Responses::unshared));
        registry.method(RestartMethods.EXPECT, (notice, _) -> Reply.of(Responses.unshared(open(context, notice))));
    }

    /** The name must match exactly, because the permission was checked on that spelling. */
    private boolean open(ServerContext context, RestartNotice notice) {
        return context.members().membersNamed(notice.node()).stream()
                .filter(member ->
                        member.name().equals(notice.node()) && member.tag("id").equals(notice.id()))
                .anyMatch(windows::open);
    }

    private Reply<Boolean> plan(ServerContext context, RestartNotice notice) {
        if (!open(context, notice)) {
            return Reply.of(false);
        }
        LOG.atInfo().addKeyValue("member", notice.node()).log("member is restarting, keeping its health");
        return tellPeers(context, notice);
    }

    private static Reply<Boolean> tellPeers(ServerContext context, RestartNotice notice) {
        List<String> others = context.consensus().members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(context.settings().nodeId()))
                .toList();
        if (others.isEmpty()) {
            return Reply.of(true);
        }
        PendingReply<Boolean> told = new PendingReply<>();
        // The calls continue after this, so that a slow server still gets the notice.
        context.timers().schedule(PEER_TIMEOUT, () -> told.succeed(true));
        AtomicInteger remaining = new AtomicInteger(others.size());
        for (String id : others) {
            context.peers()
                    .call(id, RestartMethods.EXPECT, notice, RestartNotice.WINDOW)
                    .whenDone(outcome -> {
                        if (outcome instanceof Outcome.Failure<Boolean>(Throwable cause)) {
                            LOG.atDebug()
                                    .addKeyValue("server", id)
                                    .addKeyValue("error", cause.getMessage())
                                    .log("failed to pass on a restart notice");
                        }
                        if (remaining.decrementAndGet() == 0) {
                            told.succeed(true);
                        }
                    });
        }
        return told;
    }
}
