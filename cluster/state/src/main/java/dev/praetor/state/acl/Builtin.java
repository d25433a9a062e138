package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLToken;
import java.util.List;

/**
 * The built-in ACL objects. IDs, names and descriptions match Consul's, so that snapshots and replication agree on
 * them.
 */
public final class Builtin {

    /** The prefix of reserved IDs. */
    public static final String RESERVED = "00000000-0000-0000-0000-0000000000";

    /** The token used for requests that carry none. */
    public static final String ANONYMOUS_ACCESSOR = RESERVED + "02";

    public static final String ANONYMOUS_SECRET = ACLToken.ANONYMOUS_SECRET;

    /** Grants all permissions. */
    public static final ACLPolicy MANAGEMENT = policy(
            "01",
            "global-management",
            "A built-in policy that grants read and write access to all Consul features",
            "write");

    /** Grants read access to everything. */
    public static final ACLPolicy READ_ONLY = policy(
            "02",
            "builtin/global-read-only",
            "A built-in policy that grants read-only access to all Consul features",
            "read");

    public static final List<ACLPolicy> POLICIES = List.of(MANAGEMENT, READ_ONLY);

    private Builtin() {}

    private static ACLPolicy policy(String number, String name, String description, String level) {
        String rules = """

            acl = "%1$s"
            agent_prefix "" {
            \tpolicy = "%1$s"
            }
            event_prefix "" {
            \tpolicy = "%1$s"
            }
            key_prefix "" {
            \tpolicy = "%1$s"
            }
            keyring = "%1$s"
            node_prefix "" {
            \tpolicy = "%1$s"
            }
            operator = "%1$s"
            mesh = "%1$s"
            peering = "%1$s"
            query_prefix "" {
            \tpolicy = "%1$s"
            }
            service_prefix "" {
            \tpolicy = "%1$s"
            \tintentions = "%1$s"
            }
            session_prefix "" {
            \tpolicy = "%1$s"
            }\
            """.formatted(level);
        return new ACLPolicyBuilder()
                .id(RESERVED + number)
                .name(name)
                .description(description)
                .rules(rules)
                .build();
    }

    /** Returns whether a policy is built in, and so cannot be changed or deleted. */
    public static boolean isPolicy(String id) {
        return POLICIES.stream().anyMatch(policy -> policy.id().equals(id));
    }
}
