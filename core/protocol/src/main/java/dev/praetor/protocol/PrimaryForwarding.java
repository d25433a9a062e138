package dev.praetor.protocol;

import java.util.function.BiFunction;

/**
 * Describes which requests of a method are handled by the primary datacenter, regardless of the datacenter they name
 * (semantics.md 11.12).
 *
 * @param condition selects those requests
 * @param withDatacenter copies a request with a different datacenter
 * @param appliesInPrimary whether the primary also handles requests that it receives directly but that name another
 *     datacenter
 */
public record PrimaryForwarding<Q>(
        Condition<? super Q> condition, BiFunction<? super Q, String, Q> withDatacenter, boolean appliesInPrimary) {

    /** Decides whether a request is handled in the primary datacenter. */
    @FunctionalInterface
    public interface Condition<Q> {

        /**
         * Evaluated in secondary datacenters, and in the primary if {@code appliesInPrimary} is set.
         *
         * @param aclsEnabled whether ACLs are enabled
         * @param storesTokens whether this datacenter stores tokens, both replicated and local
         */
        boolean matches(Q request, boolean aclsEnabled, boolean storesTokens);
    }
}
