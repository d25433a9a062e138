package dev.praetor.server.endpoint;

import dev.praetor.model.central.CentralMerge;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.state.config.Tracked;
import dev.praetor.state.config.WithCentralConfig;

/** Implements {@code merge-central-config} for catalog reads. */
public final class CentralReads {

    private CentralReads() {}

    /**
     * If requested, returns a read whose filters and response see proxies and gateways with their central
     * configuration.
     */
    public static <T, V, R> Read<?, V, R> mergeIf(boolean requested, Read<T, V, R> read, CentralMerge<T> merge) {
        if (!requested) {
            return read;
        }
        return new Read<>(
                new WithCentralConfig<>(read.query(), merge),
                new Filtering<>(read.viewRule()),
                new Unwrapping<>(read.rule()),
                read.assembly(),
                read.listing(),
                read.nonBlocking());
    }

    private record Filtering<T>(ViewRule<T, T> rule) implements ViewRule<Tracked<T>, Tracked<T>> {

        @Override
        @SuppressWarnings("ReferenceEquality") // a rule returns the same instance if it hides nothing
        public Tracked<T> apply(Tracked<T> result) {
            T visible = rule.apply(result.value());
            return visible == result.value() ? result : new Tracked<>(visible, result.interest());
        }

        @Override
        public long retainedBytes() {
            return rule.retainedBytes();
        }
    }

    private record Unwrapping<T, V>(ViewRule<T, V> rule) implements ViewRule<Tracked<T>, V> {

        @Override
        public V apply(Tracked<T> result) {
            return rule.apply(result.value());
        }

        @Override
        public long retainedBytes() {
            return rule.retainedBytes();
        }
    }
}
