package dev.praetor.cli.command.tls;

import dev.praetor.base.tls.TlsException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Computes certificate validity periods. */
final class Validity {

    private Validity() {}

    /** Adds a number of days, which may be negative, to {@code begin}. */
    static Instant end(Instant begin, long days) throws TlsException {
        try {
            return begin.plus(days, ChronoUnit.DAYS);
        } catch (DateTimeException | ArithmeticException e) {
            throw new TlsException("asn1: structure error: cannot represent time as GeneralizedTime", e);
        }
    }
}
