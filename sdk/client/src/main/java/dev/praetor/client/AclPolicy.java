package dev.praetor.client;

/**
 * An ACL policy.
 *
 * {@snippet lang = java :
 * AclPolicy policy = client.acl().policy("global-management").orElseThrow();
 * System.out.println(policy.rules());
 * }
 *
 * @param id the policy ID
 * @param name the unique name
 * @param description the description; may be empty
 * @param rules the rules, in HCL or JSON
 */
public record AclPolicy(String id, String name, String description, String rules) {}
