package dev.praetor.rpc.client;

import java.time.Duration;

/**
 * The limits of a pool (wire-rpc.md section 2).
 *
 * @param idleStreams the number of idle streams kept per connection
 * @param idleTime how long an idle connection is kept
 * @param maxLoops the number of event loops that may each have their own connection to a server
 */
public record PoolSettings(int idleStreams, Duration idleTime, int maxLoops) {

    /** By default, a server accepts 100 connections from one address, however many cores that machine has. */
    private static final int MAX_LOOPS = 16;

    /** The settings for servers. */
    public static final PoolSettings SERVER = new PoolSettings(64, Duration.ofMinutes(2), MAX_LOOPS);

    /** The settings for client agents. */
    public static final PoolSettings CLIENT = new PoolSettings(32, Duration.ofSeconds(127), MAX_LOOPS);

    /**
     * The settings for client agents without gossip. All calls share the connection that the heartbeats test. Behind a
     * load balancer, a second one could lead to a server that is frozen or has no leader, and nothing would replace it.
     */
    public static final PoolSettings WITHOUT_GOSSIP = new PoolSettings(CLIENT.idleStreams, CLIENT.idleTime, 1);
}
