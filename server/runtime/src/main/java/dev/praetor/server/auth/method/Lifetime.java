package dev.praetor.server.auth.method;

/**
 * A JWT's validity period, in Unix seconds. If the token lacks a start or an end, the Config's leeway determines it.
 *
 * @param issuedAt 0 if unknown
 */
record Lifetime(long issuedAt, long notBefore, long expiry) {

    private static final String INVALID = "go-jose/go-jose/jwt: validation ";

    /** The validity in seconds if neither the token nor the Config sets it. */
    private static final long DEFAULT_VALIDITY = 150;

    /** The allowed clock skew in seconds if the Config does not set it. */
    private static final long DEFAULT_SKEW = 60;

    /**
     * @throws MethodException with Consul's message if the token has no time claims
     */
    static Lifetime of(Claims claims, JwtSettings settings) throws MethodException {
        if (claims.issuedAt() == 0 && claims.expiry() == 0 && claims.notBefore() == 0) {
            throw new MethodException("no issue time, notbefore, or expiration time encoded in token");
        }
        long expiry = claims.expiry();
        if (expiry == 0) {
            expiry = Math.max(claims.issuedAt(), claims.notBefore())
                    + seconds(settings.expirationLeeway(), DEFAULT_VALIDITY);
        }
        long notBefore = claims.notBefore();
        if (notBefore == 0) {
            notBefore = claims.issuedAt() == 0
                    ? expiry - seconds(settings.notBeforeLeeway(), DEFAULT_VALIDITY)
                    : claims.issuedAt();
        }
        return new Lifetime(claims.issuedAt(), notBefore, expiry);
    }

    /**
     * Converts a configured leeway to whole seconds.
     *
     * @param nanos 0 for the default, negative for none
     */
    private static long seconds(long nanos, long fallback) {
        return nanos == 0 ? fallback : Math.max(0, nanos / 1_000_000_000);
    }

    /**
     * @throws MethodException with Go's message if the token is not valid at the given time
     */
    void check(long nowMillis, JwtSettings settings) throws MethodException {
        long nanos = settings.clockSkewLeeway();
        long skewMillis = nanos == 0 ? DEFAULT_SKEW * 1_000 : Math.max(0, nanos / 1_000_000);
        // Divide instead of multiplying, because the token's times could overflow.
        long latest = Math.floorDiv(nowMillis + skewMillis, 1_000L);
        if (notBefore > latest) {
            throw new MethodException(INVALID + "failed, token not valid yet (nbf)");
        }
        if (expiry < Math.ceilDiv(nowMillis - skewMillis, 1_000L)) {
            throw new MethodException(INVALID + "failed, token is expired (exp)");
        }
        if (issuedAt > latest) {
            throw new MethodException(INVALID + "field, token issued in the future (iat)");
        }
    }
}
