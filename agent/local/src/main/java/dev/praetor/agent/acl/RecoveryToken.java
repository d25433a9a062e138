package dev.praetor.agent.acl;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The recovery token, which is valid only on this agent and needs no server. It grants write access to the agent and
 * read access to nodes (semantics.md 11.6). Thread-safe.
 */
public final class RecoveryToken {

    private final AgentTokens tokens;
    private final String nodeName;

    /** Created on first use, to avoid parsing rules at startup. */
    @GuardedBy("this")
    private @Nullable Permissions cachedPermissions;

    public RecoveryToken(AgentTokens tokens, String nodeName) {
        this.tokens = tokens;
        this.nodeName = nodeName;
    }

    private synchronized Permissions cachedPermissions() {
        if (cachedPermissions == null) {
            cachedPermissions = permissions(nodeName);
        }
        return cachedPermissions;
    }

    private static Permissions permissions(String nodeName) {
        JsonWriter rules = new JsonWriter();
        rules.any(Map.of(
                "agent", Map.of(nodeName, Map.of("policy", "write")),
                "node_prefix", Map.of("", Map.of("policy", "read"))));
        try {
            RuleSet set = RuleSet.parse(new String(rules.toByteArray(), StandardCharsets.UTF_8));
            return new Permissions(Authorizer.of(List.of(set), false), "agent-recovery:" + nodeName);
        } catch (RulesException impossible) {
            throw new IllegalStateException("invalid recovery token rules", impossible);
        }
    }

    /** Returns the recovery permissions if the secret is the recovery token, otherwise {@code null}. */
    public @Nullable Permissions permissionsOf(String secret) {
        return tokens.isRecovery(secret) ? cachedPermissions() : null;
    }
}
