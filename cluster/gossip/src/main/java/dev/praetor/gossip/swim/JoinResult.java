package dev.praetor.gossip.swim;

import java.util.List;

/**
 * The result of a join.
 *
 * @param reached the number of nodes contacted; a host name may resolve to several
 * @param failures Consul's error messages for the other nodes, in order
 */
public record JoinResult(int reached, List<String> failures) {}
