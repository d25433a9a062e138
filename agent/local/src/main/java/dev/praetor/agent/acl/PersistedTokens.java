package dev.praetor.agent.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonName;
import dev.praetor.model.wire.OmitEmpty;
import java.util.EnumMap;
import java.util.Map;

/**
 * The contents of {@code acl-tokens.json} in the data directory, in Consul's format: the tokens set through the API.
 *
 * @param agentMaster the recovery token in files from Consul before 1.11; never written
 */
@GoStruct(value = "token.persistedTokens", lenient = true)
public record PersistedTokens(
        @JsonName("replication") @OmitEmpty String replication,
        @JsonName("agent_recovery") @OmitEmpty String recovery,
        @JsonName("default") @OmitEmpty String standard,
        @JsonName("agent") @OmitEmpty String agent,

        @JsonName("config_file_service_registration") @OmitEmpty
        String registration,

        @JsonName("dns") @OmitEmpty String dns,
        @JsonName("agent_master") @OmitEmpty String agentMaster) {

    static PersistedTokens of(Map<AgentToken, String> tokens) {
        return new PersistedTokens(
                tokens.getOrDefault(AgentToken.REPLICATION, ""),
                tokens.getOrDefault(AgentToken.RECOVERY, ""),
                tokens.getOrDefault(AgentToken.DEFAULT, ""),
                tokens.getOrDefault(AgentToken.AGENT, ""),
                tokens.getOrDefault(AgentToken.REGISTRATION, ""),
                tokens.getOrDefault(AgentToken.DNS, ""),
                "");
    }

    /** Returns the non-empty tokens by kind. */
    Map<AgentToken, String> tokens() {
        Map<AgentToken, String> tokens = new EnumMap<>(AgentToken.class);
        tokens.put(AgentToken.REPLICATION, replication);
        tokens.put(AgentToken.RECOVERY, recovery.isEmpty() ? agentMaster : recovery);
        tokens.put(AgentToken.DEFAULT, standard);
        tokens.put(AgentToken.AGENT, agent);
        tokens.put(AgentToken.REGISTRATION, registration);
        tokens.put(AgentToken.DNS, dns);
        tokens.values().removeIf(String::isEmpty);
        return tokens;
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "PersistedTokens[]";
    }
}
