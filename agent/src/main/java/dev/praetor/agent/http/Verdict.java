package dev.praetor.agent.http;

/** The result of routing a request head. */
sealed interface Verdict {
    /** The response is known without reading the body. */
    record Answered(Answer answer) implements Verdict {}

    /** A handler serves the request once the body has arrived. */
    record Served(Route route, QueryString parameters) implements Verdict {}
}
