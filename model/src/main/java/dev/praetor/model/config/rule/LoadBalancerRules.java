package dev.praetor.model.config.rule;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.chain.CookieConfig;
import dev.praetor.model.config.chain.HashPolicy;
import dev.praetor.model.config.chain.LoadBalancer;
import java.util.List;
import java.util.Set;

/** Rules for the load balancer settings of a {@code service-resolver}. */
final class LoadBalancerRules {

    private static final String RING = "ring_hash";
    private static final String LEAST = "least_request";
    private static final String COOKIE = "cookie";
    private static final Set<String> BY_HASH = Set.of(RING, "maglev");
    private static final Set<String> POLICIES = Set.of("", "random", "round_robin", LEAST, RING, "maglev");
    private static final Set<String> FIELDS = Set.of("header", COOKIE, "query_parameter");

    private LoadBalancerRules() {}

    static void require(LoadBalancer balancer) {
        String policy = balancer.policy();
        String shown = GoQuote.quote(policy);
        EntryValidation.require(POLICIES.contains(policy), "Bad LoadBalancer policy: " + shown + " is not supported");
        EntryValidation.require(
                balancer.ringHashConfig() == null || policy.equals(RING),
                "Bad LoadBalancer configuration. RingHashConfig specified for incompatible load balancing policy "
                        + shown);
        EntryValidation.require(
                balancer.leastRequestConfig() == null || policy.equals(LEAST),
                "Bad LoadBalancer configuration. LeastRequestConfig specified for incompatible load balancing policy "
                        + shown);
        List<HashPolicy> hashes = EntryValidation.list(balancer.hashPolicies());
        EntryValidation.require(
                hashes.isEmpty() || BY_HASH.contains(policy),
                "Bad LoadBalancer configuration: HashPolicies specified for non-hash-based Policy: " + shown);
        for (int index = 0; index < hashes.size(); index++) {
            require("Bad LoadBalancer HashPolicy[" + index + "]: ", hashes.get(index));
        }
    }

    private static void require(String place, HashPolicy hash) {
        String field = hash.field();
        String shown = GoQuote.quote(field);
        boolean none = field.isEmpty();
        boolean valueless = hash.fieldValue().isEmpty();
        EntryValidation.require(none || FIELDS.contains(field), place + shown + " is not a supported field");
        EntryValidation.require(
                none || !hash.sourceIp(),
                place + "A single hash policy cannot hash both a source address and a " + shown);
        EntryValidation.require(
                valueless || !hash.sourceIp(), place + "A FieldValue cannot be specified when hashing SourceIP");
        EntryValidation.require(none || !valueless, place + "Field " + shown + " was specified without a FieldValue");
        EntryValidation.require(!none || valueless, place + "FieldValue requires a Field to apply to");
        CookieConfig cookie = hash.cookieConfig();
        if (cookie != null) {
            EntryValidation.require(field.equals(COOKIE), place + "cookie_config provided for " + shown);
            EntryValidation.require(
                    !cookie.session() || cookie.ttl().isZero(),
                    place + "a session cookie cannot have an associated TTL");
        }
    }
}
