package dev.praetor.protocol;

/**
 * The origin of an RPC. The token is always part of the request itself.
 *
 * @param source the source address, for rate limits; empty if the request came from this process
 */
public record Caller(String source) {

    /** This process itself. */
    public static final Caller SELF = new Caller("");
}
