package dev.praetor.model.join;

import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.rule.PolicyTemplate;

/**
 * The ACL policy that enables DNS in a cluster from {@code init}. While it exists, it is linked to the token of every
 * enrolled agent, and agents use that token for DNS queries.
 */
public final class DnsPolicy {

    public static final String NAME = "praetor-agent-dns";

    private DnsPolicy() {}

    /** Returns the policy. The ID is empty if the servers assign it. */
    public static ACLPolicy create(String id) {
        return new ACLPolicyBuilder()
                .id(id)
                .name(NAME)
                .description("Lets enrolled agents serve DNS. Deleting it disables DNS")
                .rules(PolicyTemplate.DNS.template())
                .build();
    }
}
