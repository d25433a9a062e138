package dev.praetor.agent.http;

/** The result of routing a request head. */
sealed interface RoutingDecision {
    /** The response is known without reading the body. */
    record Immediate(EncodedResponse response) implements RoutingDecision {}

    /** A handler serves the request once the body has arrived. */
    record Served(Route route, QueryString parameters) implements RoutingDecision {}
}
