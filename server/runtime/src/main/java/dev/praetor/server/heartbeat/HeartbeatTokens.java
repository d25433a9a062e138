package dev.praetor.server.heartbeat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.HeartbeatResponseBuilder;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.heartbeat.VerifiedAgents.Grace;
import dev.praetor.server.module.ServerContext;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the token of each heartbeat. An agent that {@link VerifiedAgents} covers waits only briefly for the result, and
 * survives a rejection for a while. Any other heartbeat needs the permission first. Thread-safe.
 */
record HeartbeatTokens(ServerContext context, VerifiedAgents verified, Supplier<HeartbeatTimings> timings) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.heartbeat");

    /** @param isNew whether the token is valid, but the process is not yet among the verified agents */
    private record Verdict(boolean isNew, Grace grace) {}

    /** Runs {@code receive} if the heartbeat may count, and fails otherwise. */
    Reply<HeartbeatResponse> guard(HeartbeatRequest request, Supplier<Reply<HeartbeatResponse>> receive) {
        boolean isCovered =
                context.members().isAlive(request.agent()) && (verified.covers(request, now()) || redeem(request));
        return (isCovered ? recheck(request) : check(request))
                .then(verdict -> receive.get().map(response -> finish(request, verdict, response)));
    }

    private boolean redeem(HeartbeatRequest request) {
        long rowIndex =
                HeartbeatAgent.indexOf(context.members().row(request.agent().name()));
        if (Vouchers.isValid(context.consensus().snapshot(), request, rowIndex)) {
            verified.addVouched(request, now());
        }
        return verified.covers(request, now());
    }

    private HeartbeatResponse finish(HeartbeatRequest request, Verdict verdict, HeartbeatResponse response) {
        if (verdict.isNew() && response.admits()) {
            verified.add(request, now());
        }
        return HeartbeatResponseBuilder.from(response)
                .tokenError(verdict.grace().error())
                .tokenGrace(verdict.grace().remaining())
                .voucher(
                        response.admits() && verified.hasAcceptedToken(request)
                                ? Vouchers.issue(context.consensus().snapshot(), request, response.statusIndex())
                                : "")
                .build();
    }

    private Reply<Verdict> check(HeartbeatRequest request) {
        return resolve(request).map(permissions -> {
            require(permissions, request);
            return new Verdict(!permissions.isFallback(), Grace.NOT_NEEDED);
        });
    }

    /** The lookup continues after the wait, because a rejection must take effect even if it is always late. */
    private Reply<Verdict> recheck(HeartbeatRequest request) {
        PendingReply<Verdict> verdict = new PendingReply<>();
        Timers.Timeout wait = context.timers()
                .schedule(timings.get().tokenWait(), () -> verdict.complete(excuse(request, unavailable())));
        resolve(request)
                .map(permissions -> {
                    if (!permissions.isFallback()) {
                        require(permissions, request);
                    }
                    return permissions;
                })
                .whenDone(outcome -> {
                    wait.cancel();
                    verdict.complete(judge(request, outcome));
                });
        return verdict;
    }

    /** Every error but a rate limit is a rejection, so that no choice of token avoids the grace period's end. */
    private Outcome<Verdict> judge(HeartbeatRequest request, Outcome<Permissions> outcome) {
        return switch (outcome) {
            case Outcome.Success<Permissions>(Permissions permissions) ->
                permissions.isFallback()
                        ? excuse(request, unavailable())
                        : new Outcome.Success<>(new Verdict(!verified.renew(request, now()), Grace.NOT_NEEDED));
            case Outcome.Failure<Permissions>(Throwable cause)
            when ErrorCode.of(cause).isRateLimit() -> excuse(request, cause);
            case Outcome.Failure<Permissions>(Throwable cause) -> {
                if (verified.reject(request, String.valueOf(cause.getMessage()))) {
                    LOG.atWarn()
                            .addKeyValue("member", request.agent().name())
                            .addKeyValue("error", cause.getMessage())
                            .log("an agent's token is rejected; its node will fail unless it gets a valid agent token");
                }
                yield excuse(request, cause);
            }
        };
    }

    private Outcome<Verdict> excuse(HeartbeatRequest request, Throwable otherwise) {
        Grace grace = verified.excuse(request, now());
        return grace == null ? new Outcome.Failure<>(otherwise) : new Outcome.Success<>(new Verdict(false, grace));
    }

    private static RpcException unavailable() {
        return new RpcException("The agent token cannot be verified at the moment");
    }

    private Reply<Permissions> resolve(HeartbeatRequest request) {
        return context.tokens().resolve(request.writeRequest().token());
    }

    private void require(Permissions permissions, HeartbeatRequest request) {
        new StoredPermissions(permissions, context.consensus().snapshot())
                .requireNodeWrite(request.agent().name(), request.agent().id());
    }

    private long now() {
        return context.clock().nanoTime();
    }
}
