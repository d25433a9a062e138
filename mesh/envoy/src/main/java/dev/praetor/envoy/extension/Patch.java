package dev.praetor.envoy.extension;

import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.type.Message;

/** A change to some of a proxy's resources. Implementations are records, because they are parts of keys. */
interface Patch {
    /** The side of the proxy that a resource belongs to. */
    enum Direction {
        INBOUND,
        OUTBOUND;

        /**
         * Reads {@code inbound} or {@code outbound}.
         *
         * @param fallback the default, or empty if the key is required
         */
        static Direction read(Arguments arguments, String key, String fallback) {
            return arguments.choice(key, fallback, "inbound", "outbound").equals("inbound") ? INBOUND : OUTBOUND;
        }
    }

    boolean appliesTo(ResourceKey key, Direction side);

    /** Patches a canonical tree, or throws {@link UnavailableException}. */
    Message apply(Message resource);
}
