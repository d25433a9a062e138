package dev.praetor.agent.doctor;

import dev.praetor.agent.acl.AgentToken;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.pki.ExpiryThresholds;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the agent's own ACL tokens that expire or no longer exist, in the log, a metric and {@code doctor}. The token
 * from {@code init} or {@code join} is not among them, because the agent replaces it. Thread-safe.
 */
public final class TokenExpiryMonitor {
    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** Each check can cost a client agent an RPC per token. */
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private final RuntimeConfig config;
    private final AgentTokens tokens;
    private final LocalPermissions permissions;
    private final Clock clock;

    /** The tokens that expire. One that the servers reject has {@link Instant#EPOCH}. */
    private final Map<AgentToken, Instant> expiries = new ConcurrentSkipListMap<>();

    public TokenExpiryMonitor(RuntimeConfig config, AgentTokens tokens, LocalPermissions permissions, Clock clock) {
        this.config = config;
        this.tokens = tokens;
        this.permissions = permissions;
        this.clock = clock;
    }

    /** Registers the metric, and checks the tokens until the timers are closed. */
    public void begin(Timers timers, Metrics metrics) {
        metrics.collector(() -> {
            if (!permissions.isOff()) {
                metrics.gaugeFamily("praetor.agent.token.expiry").replace(secondsLeft());
            }
        });
        schedule(timers);
    }

    private void schedule(Timers timers) {
        timers.schedule(INTERVAL, () -> {
            schedule(timers);
            check().whenDone(_ -> {});
        });
    }

    private Map<List<Label>, Double> secondsLeft() {
        Map<List<Label>, Double> values = new HashMap<>();
        expiries.forEach((kind, expiry) -> values.put(List.of(new Label("kind", kind.text())), (double)
                Math.max(0, Duration.between(now(), expiry).toSeconds())));
        return values;
    }

    /** Resolves the tokens now. One that cannot be resolved, as in an outage, keeps its last result. */
    Reply<List<Observation>> check() {
        Reply<Void> all = Reply.done();
        for (AgentToken kind : AgentToken.values()) {
            all = all.then(_ -> resolve(kind));
        }
        return all.map(_ -> {
            Instant now = now();
            return Stream.concat(
                            observe(Problem.AGENT_TOKEN_REJECTED, expiry -> !expiry.isAfter(now)).stream(),
                            observe(Problem.AGENT_TOKEN_EXPIRING, expiry -> expiry.isAfter(now) && isNear(expiry))
                                    .stream())
                    .toList();
        });
    }

    private Reply<Void> resolve(AgentToken kind) {
        String secret = tokens.secret(kind);
        if (secret.isEmpty() || !isSentToServers(kind)) {
            return record(kind, null);
        }
        return Reply.defer(() -> permissions.of(secret))
                .then(granted -> granted.isFallback()
                        ? Reply.done()
                        : record(
                                kind,
                                granted.token() == null ? null : granted.token().expirationTime()))
                .otherwise(cause -> ErrorCode.of(cause).isAclNotFound() ? record(kind, Instant.EPOCH) : Reply.done());
    }

    private boolean isSentToServers(AgentToken kind) {
        return kind == AgentToken.REPLICATION
                ? config.node().server()
                        && !config.node()
                                .primaryDatacenter()
                                .equals(config.node().datacenter())
                : kind != AgentToken.RECOVERY;
    }

    private Reply<Void> record(AgentToken kind, @Nullable Instant expiry) {
        if (expiry == null) {
            expiries.remove(kind);
        } else if (!expiry.equals(expiries.put(kind, expiry))) {
            LOG.warn("{}; replace it with: praetor acl set-agent-token {} SECRET", describe(kind, expiry), kind.text());
        }
        return Reply.done();
    }

    private Optional<Observation> observe(Problem problem, Predicate<Instant> applies) {
        List<String> kinds = new ArrayList<>();
        StringJoiner message = new StringJoiner(". ");
        expiries.forEach((kind, expiry) -> {
            if (applies.test(expiry)) {
                kinds.add(kind.text());
                message.add(describe(kind, expiry));
            }
        });
        return kinds.isEmpty() ? Optional.empty() : Optional.of(problem.observed(message.toString(), kinds));
    }

    private boolean isNear(Instant expiry) {
        return ExpiryThresholds.DEFAULT.level(expiry, now()) != null;
    }

    private String describe(AgentToken kind, Instant expiry) {
        return "The " + kind.text() + " token of " + config.node().name()
                + (expiry.isAfter(now())
                        ? " expires at " + expiry.truncatedTo(ChronoUnit.SECONDS)
                        : " has expired or does not exist");
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }
}
