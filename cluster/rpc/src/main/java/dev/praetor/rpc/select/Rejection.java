package dev.praetor.rpc.select;

import dev.praetor.model.error.Obstacle;

/**
 * An error that describes the server instead of the request.
 *
 * @param datacenter the other datacenter that the request names; empty if it names the server's own
 */
public record Rejection(Obstacle obstacle, String datacenter) {

    /** How often one call may move after a rejection. */
    public static final int MAX_MOVES = 2;
}
