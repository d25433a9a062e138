package dev.praetor.protocol.auth;

/**
 * Settings for resolving tokens on remote servers.
 *
 * @param allowByDefault whether access is allowed when no rule matches
 * @param downPolicy {@code allow}, {@code deny}, {@code extend-cache} or {@code async-cache}
 * @param ttls the cache TTLs
 */
public record RemoteSettings(boolean allowByDefault, String downPolicy, AclTtls ttls) {}
