package dev.praetor.agent.acl;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The kinds of agent token (semantics.md 11.6), with the names that {@code agent/token/<target>} accepts. */
public enum AgentToken {
    /** For requests without a token. */
    DEFAULT("default", "acl_token"),
    /** For the agent's internal operations. */
    AGENT("agent", "acl_agent_token"),
    /** For access to the agent while no server is reachable. */
    RECOVERY("agent_recovery", "agent_master", "acl_agent_master_token"),
    /** For replication from the primary datacenter. */
    REPLICATION("replication", "acl_replication_token"),
    /** For services and checks defined in config files. */
    REGISTRATION("config_file_service_registration"),
    /** For DNS queries. */
    DNS("dns", "dns_token");

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> oldNames;

    AgentToken(String text, String... oldNames) {
        this.text = text;
        this.oldNames = List.of(oldNames);
    }

    /** Returns the name used in files and warnings. */
    public String text() {
        return text;
    }

    /** Returns the token kind with the given current or deprecated name, or {@code null} if there is none. */
    public static @Nullable AgentToken of(String name) {
        for (AgentToken each : values()) {
            if (each.text.equals(name) || each.oldNames.contains(name)) {
                return each;
            }
        }
        return null;
    }
}
