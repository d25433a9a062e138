package dev.praetor.state.command;

/**
 * The result of a rejected command, which changed nothing. The message is Consul's, without the "raft apply failed: "
 * prefix that an endpoint may add.
 */
public record ApplyError(String message) {}
