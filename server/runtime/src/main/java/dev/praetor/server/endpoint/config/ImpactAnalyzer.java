package dev.praetor.server.endpoint.config;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.config.batch.ProxyImpact;
import dev.praetor.state.StateSnapshot;

/**
 * Predicts how proxies react to a change. The implementation needs the Envoy resources, which are above this module, so
 * the agent passes it in {@code ServerExtensions}.
 */
public interface ImpactAnalyzer {

    /**
     * The settings of a datacenter that proxy configurations depend on.
     *
     * @param domain the DNS domain, without a trailing dot
     * @param defaultAllow whether a connection that matches no intention is allowed
     */
    record Environment(String datacenter, String domain, boolean defaultAllow) {}

    /** Compares the configurations of the proxies that a caller may read. Pure; may take seconds. */
    ProxyImpact compare(StateSnapshot before, StateSnapshot after, Environment environment, Authorizer caller);
}
