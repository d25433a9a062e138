package dev.praetor.agent;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.acl.LocalRights;
import dev.praetor.agent.acl.OwnServerRights;
import dev.praetor.agent.acl.RecoveryToken;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Guard;
import dev.praetor.agent.telemetry.AclTelemetry;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.server.auth.Rights;
import dev.praetor.server.auth.TokenRights;

/**
 * The tokens of an agent, and what those of others allow here.
 *
 * @param observer learns what comes of them
 */
record AccessControl(RuntimeConfig config, AgentTokens tokens, RecoveryToken recovery, AclObserver observer) {

    /** Takes the tokens of the configuration. */
    static AccessControl of(RuntimeConfig config, Metrics metrics) {
        AgentTokens tokens = new AgentTokens(config.node().dataDirectory());
        tokens.load(config.acl());
        return new AccessControl(
                config, tokens, new RecoveryToken(tokens, config.node().name()), new AclTelemetry(metrics));
    }

    /** The guard of this agent's own endpoints. What it does not know itself it asks of the core, as soon as that is there. */
    Guard guard(CommonParameters parameters, StartingPart<Core> core) {
        return new Guard(rights(core), parameters::token, config.node().name());
    }

    /** Resolves tokens on this agent. All but the recovery token are resolved by the core, as soon as it has started. */
    LocalRights rights(StartingPart<Core> core) {
        LocalRights rights = token -> {
            Rights own = recovery.rightsOf(token);
            return own != null
                    ? Reply.of(own)
                    : core.get().then(made -> made.rights().of(token));
        };
        return config.acl().enabled() ? rights : LocalRights.OFF;
    }

    /** The rights of tokens on the server of this agent. */
    TokenRights around(TokenRights server) {
        return new OwnServerRights(recovery, server, observer);
    }
}
