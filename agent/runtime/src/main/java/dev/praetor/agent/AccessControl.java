package dev.praetor.agent;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.acl.InProcessPermissions;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.acl.RecoveryToken;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.telemetry.AclTelemetry;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;

/**
 * The agent's own ACL tokens, and token resolution for the requests it serves.
 *
 * @param observer notified of token resolutions
 */
record AccessControl(RuntimeConfig config, AgentTokens tokens, RecoveryToken recovery, AclObserver observer) {

    /** Loads the configured tokens. */
    static AccessControl install(RuntimeConfig config, Metrics metrics, Lifecycle lifecycle) {
        AgentTokens tokens = new AgentTokens(config.node().dataDirectory());
        tokens.load(config.settings());
        lifecycle.onReload(changed -> tokens.load(changed.settings()));
        return new AccessControl(
                config, tokens, new RecoveryToken(tokens, config.node().name()), new AclTelemetry(metrics));
    }

    /**
     * Resolves tokens on this agent. All but the recovery token are resolved by the core, as soon as it has started.
     */
    LocalPermissions permissions(DeferredComponent<Core> core) {
        LocalPermissions permissions = token -> {
            Permissions recoveryPermissions = recovery.permissionsOf(token);
            return recoveryPermissions != null
                    ? Reply.of(recoveryPermissions)
                    : core.get().then(started -> started.permissions().of(token));
        };
        return config.get(AclKeys.ENABLED) ? permissions : LocalPermissions.OFF;
    }

    /** Wraps the token resolver of this agent's server. */
    TokenResolver wrapResolver(TokenResolver server) {
        return new InProcessPermissions(recovery, server, observer);
    }
}
