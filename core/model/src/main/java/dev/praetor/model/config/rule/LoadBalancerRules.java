package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.chain.CookieConfig;
import dev.praetor.model.config.chain.HashPolicy;
import dev.praetor.model.config.chain.LoadBalancer;
import java.util.List;
import java.util.Set;

/** Rules for the load balancer settings of a {@code service-resolver}. */
final class LoadBalancerRules {

    private static final String RING_HASH = "ring_hash";
    private static final String LEAST_REQUEST = "least_request";
    private static final String COOKIE = "cookie";
    private static final Set<String> HASH_POLICIES = Set.of(RING_HASH, "maglev");
    private static final Set<String> POLICIES = Set.of("", "random", "round_robin", LEAST_REQUEST, RING_HASH, "maglev");
    private static final Set<String> FIELDS = Set.of("header", COOKIE, "query_parameter");

    private LoadBalancerRules() {}

    static void require(LoadBalancer balancer) {
        String policy = balancer.policy();
        String quoted = GoQuote.quote(policy);
        EntryValidation.require(POLICIES.contains(policy), "Bad LoadBalancer policy: " + quoted + " is not supported");
        EntryValidation.require(
                balancer.ringHashConfig() == null || policy.equals(RING_HASH),
                "Bad LoadBalancer configuration. RingHashConfig specified for incompatible load balancing policy "
                        + quoted);
        EntryValidation.require(
                balancer.leastRequestConfig() == null || policy.equals(LEAST_REQUEST),
                "Bad LoadBalancer configuration. LeastRequestConfig specified for incompatible load balancing policy "
                        + quoted);
        List<HashPolicy> hashes = orEmpty(balancer.hashPolicies());
        EntryValidation.require(
                hashes.isEmpty() || HASH_POLICIES.contains(policy),
                "Bad LoadBalancer configuration: HashPolicies specified for non-hash-based Policy: " + quoted);
        for (int index = 0; index < hashes.size(); index++) {
            require("Bad LoadBalancer HashPolicy[" + index + "]: ", hashes.get(index));
        }
    }

    private static void require(String location, HashPolicy hash) {
        String field = hash.field();
        String quoted = GoQuote.quote(field);
        boolean none = field.isEmpty();
        boolean valueless = hash.fieldValue().isEmpty();
        EntryValidation.require(none || FIELDS.contains(field), location + quoted + " is not a supported field");
        EntryValidation.require(
                none || !hash.sourceIp(),
                location + "A single hash policy cannot hash both a source address and a " + quoted);
        EntryValidation.require(
                valueless || !hash.sourceIp(), location + "A FieldValue cannot be specified when hashing SourceIP");
        EntryValidation.require(
                none || !valueless, location + "Field " + quoted + " was specified without a FieldValue");
        EntryValidation.require(!none || valueless, location + "FieldValue requires a Field to apply to");
        CookieConfig cookie = hash.cookieConfig();
        if (cookie != null) {
            EntryValidation.require(field.equals(COOKIE), location + "cookie_config provided for " + quoted);
            EntryValidation.require(
                    !cookie.session() || cookie.ttl().isZero(),
                    location + "a session cookie cannot have an associated TTL");
        }
    }
}
