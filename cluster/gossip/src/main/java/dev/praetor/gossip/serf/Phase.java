package dev.praetor.gossip.serf;

/**
 * The lifecycle phase of the local member. It only moves forward, except after a temporary leave
 * ({@link dev.praetor.gossip.Pool#setVisible}).
 */
enum Phase {
    ALIVE,
    LEAVING,
    LEFT,
    CLOSED
}
