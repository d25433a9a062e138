package dev.praetor.base.pki;

import java.time.Duration;
import java.time.Instant;

/** Rules for the validity periods of certificates. */
public final class Validity {

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private Validity() {}

    /**
     * Whether a certificate starts too far in the future to wait for it. Either its issuer's clock was ahead, or this
     * one is behind, so replace it but never discard it.
     */
    public static boolean isPostdated(Instant notBefore, Instant now) {
        return notBefore.isAfter(now.plus(CLOCK_SKEW));
    }
}
