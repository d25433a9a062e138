package dev.praetor.envoy.resource;

import dev.praetor.envoy.type.Meter;

/** A key whose value is a pure function of the key's components and of the values that it reads. */
public interface Derived<T> extends Key<T> {

    /**
     * Computes the value. An evaluator treats any other runtime exception as a failure too; see
     * {@link UnavailableException#of}.
     *
     * @throws UnavailableException if a value that it needs is unavailable, or the configuration is invalid
     */
    T compute(Reader reader);

    /** Estimates the memory that a computed value holds. Except in a manifest, encoded bytes replace their tree. */
    static long retainedBytes(Object value, Meter meter) {
        if (value instanceof String) {
            return 0; // A digest, which must stay available when memory is short.
        }
        if (value instanceof Resource resource) {
            return Math.min(resource.size(), meter.encoded());
        }
        return value instanceof Manifest || meter.encoded() == 0 ? meter.spent() : meter.encoded();
    }
}
