package dev.praetor.envoy.input;

/**
 * The trust domain and roots of a cluster peer.
 *
 * @param rootsPem all root certificates, each ending in a newline
 */
public record PeerBundle(String peer, String trustDomain, String rootsPem) {}
