package dev.praetor.agent.http.handler.leaf;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.model.intention.Intention;

/**
 * The decision for a connection that matches no intention.
 *
 * @param reason names the setting that decided
 */
public record IntentionDefault(boolean allow, String reason) {

    /** Uses {@code default_intention_policy}, or else the ACL default policy. */
    public static IntentionDefault of(RuntimeConfig config) {
        String policy = config.settings().get(MeshKeys.DEFAULT_INTENTION_POLICY);
        return policy.isEmpty()
                ? new IntentionDefault(
                        !config.get(AclKeys.ENABLED) || config.allowsByDefault(), "Default behavior configured by ACLs")
                : new IntentionDefault(policy.equals(Intention.ALLOW), "Default intention policy");
    }
}
