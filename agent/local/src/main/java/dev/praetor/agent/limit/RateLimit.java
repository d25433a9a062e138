package dev.praetor.agent.limit;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.RpcKeys;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rate and burst of a token bucket.
 *
 * @param rate calls per second; infinite for no limit
 * @param burst the number of calls allowed at once
 */
public record RateLimit(double rate, long burst) {

    public static final RateLimit UNLIMITED = new RateLimit(Double.POSITIVE_INFINITY, 1);

    /** The limit for all RPCs that an agent sends. As in Consul, a value that is not positive means the default. */
    public static RateLimit ofRpcs(Settings settings) {
        double rate = settings.get(RpcKeys.RATE);
        long burst = settings.get(RpcKeys.MAX_BURST);
        return rate > 0 ? new RateLimit(rate, burst > 0 ? burst : RpcKeys.MAX_BURST.defaultValue()) : UNLIMITED;
    }

    /** The limit for the fetches of each cache entry. */
    public static RateLimit ofCacheFetches(Settings settings) {
        return new RateLimit(settings.get(RpcKeys.ENTRY_FETCH_RATE), settings.get(RpcKeys.ENTRY_FETCH_MAX_BURST));
    }

    /** Returns a supplier of the current limit, which reads the settings again only after a reload. Thread-safe. */
    public static Supplier<RateLimit> following(Supplier<RuntimeConfig> current, Function<Settings, RateLimit> read) {
        record Loaded(RuntimeConfig config, RateLimit limit) {}
        AtomicReference<@Nullable Loaded> latest = new AtomicReference<>();
        return () -> {
            RuntimeConfig config = current.get();
            Loaded loaded = latest.get();
            if (loaded == null || !isSame(loaded.config(), config)) {
                loaded = new Loaded(config, read.apply(config.settings()));
                latest.set(loaded);
            }
            return loaded.limit();
        };
    }

    @SuppressWarnings("ReferenceEquality") // a reload replaces the object, and comparing contents is slow
    private static boolean isSame(RuntimeConfig left, RuntimeConfig right) {
        return left == right;
    }

    public boolean isUnlimited() {
        return Double.isInfinite(rate);
    }
}
