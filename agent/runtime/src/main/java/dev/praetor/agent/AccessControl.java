package dev.praetor.agent;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.acl.InProcessPermissions;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.acl.RecoveryToken;
import dev.praetor.agent.config.RuntimeConfig;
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
record AccessControl(AccessDefaults defaults, AgentTokens tokens, RecoveryToken recovery, AclObserver observer) {

    /** Loads the configured tokens. */
    static AccessControl install(RuntimeConfig config, Metrics metrics, Lifecycle lifecycle) {
        AgentTokens tokens = new AgentTokens(config.node().dataDirectory());
        tokens.load(config.settings());
        lifecycle.onReload(changed -> tokens.load(changed.settings()));
        return new AccessControl(
                new AccessDefaults(config),
                tokens,
                new RecoveryToken(tokens, config.node().name()),
                new AclTelemetry(metrics));
    }

    /**
     * Resolves tokens on this agent. All but the recovery token are resolved by the core, as soon as it has started.
     */
    LocalPermissions permissions(DeferredComponent<Core> core) {
        return new LocalPermissions() {
            @Override
            public Reply<Permissions> of(String token) {
                Permissions local = isOff() ? Permissions.UNLIMITED : recovery.permissionsOf(token);
                return local != null
                        ? Reply.of(local)
                        : core.get().then(started -> started.permissions().of(token));
            }

            @Override
            public boolean isOff() {
                return !defaults.aclsEnabled();
            }
        };
    }

    /** Wraps the token resolver of this agent's server. */
    TokenResolver wrapResolver(TokenResolver server) {
        return new InProcessPermissions(recovery, server, observer);
    }
}
