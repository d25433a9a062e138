package dev.praetor.agent.watch;

/**
 * The HTTP API's response to a watch query.
 *
 * @param index the {@code X-Consul-Index} header, or empty
 * @param hash the {@code X-Consul-ContentHash} header, or empty
 */
public record WatchResponse(int status, String index, String hash, byte[] body) {}
