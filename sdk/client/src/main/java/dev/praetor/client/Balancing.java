package dev.praetor.client;

/**
 * A load balancing strategy.
 *
 * {@snippet lang = java :
 * Balancer orders = client.services().balancer("orders", Balancing.LEAST_IN_FLIGHT);
 * }
 */
public enum Balancing {

    /** Picks each instance in turn. */
    ROUND_ROBIN,

    /** Picks at random, in proportion to the instance weights. */
    RANDOM,

    /** Picks the instance with the fewest calls in flight, so a hung instance stops receiving calls. */
    LEAST_IN_FLIGHT
}
