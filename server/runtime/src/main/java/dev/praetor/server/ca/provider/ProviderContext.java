package dev.praetor.server.ca.provider;

import dev.praetor.base.pki.Issuer;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.connect.SpiffeId;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.Executor;

/**
 * The environment of a provider.
 *
 * @param executor runs CPU-bound work
 * @param clusterId the UUID in the trust domain
 * @param primary whether this is the primary datacenter
 */
public record ProviderContext(Clock clock, Timers timers, Executor executor, String clusterId, boolean primary) {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int NAME_PART_LENGTH = 8;

    /** Certificates start this much early, for peers with slow clocks. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    public Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    /** Returns the SPIFFE ID of a CA certificate. */
    public String authorityUri() {
        return SpiffeId.Signing.ofCluster(clusterId).uri();
    }

    /** Returns a unique common name in Consul's format, such as {@code pri-1a2b3c4d.consul.ca.0f1e2d3c.consul}. */
    public String newCommonName(String provider, boolean inPrimary) {
        return (inPrimary ? "pri-" : "sec-") + HexFormat.of().toHexDigits(RANDOM.nextInt()) + "." + provider + ".ca."
                + clusterId.substring(0, Math.min(NAME_PART_LENGTH, clusterId.length())) + ".consul";
    }

    /** Serial numbers are random, so they need no log entry and do not repeat after a restore. */
    Issuer.Terms newTerms(Duration lifetime) {
        Instant start = now().minus(CLOCK_SKEW);
        return new Issuer.Terms(BigInteger.valueOf(RANDOM.nextLong(1, Long.MAX_VALUE)), start, start.plus(lifetime));
    }
}
