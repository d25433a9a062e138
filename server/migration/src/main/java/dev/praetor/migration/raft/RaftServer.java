package dev.praetor.migration.raft;

/**
 * A server in Consul's Raft configuration.
 *
 * @param id the node ID
 * @param address {@code ip:port} of the server port
 */
public record RaftServer(String id, String address) {}
