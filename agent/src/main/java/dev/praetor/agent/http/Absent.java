package dev.praetor.agent.http;

/**
 * A service name that never matches, for the gateway endpoints, which have no data yet. It is queried like any other
 * name, so the query blocks and returns the headers of an empty result. No request can contain it, because paths with
 * unprintable characters are rejected.
 */
public final class Absent {

    public static final String NAME = "\u0000";

    private Absent() {}
}
