package dev.praetor.migration.preflight;

import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.doctor.Finding;
import dev.praetor.server.admission.StoreUsage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks that Consul's state leaves room under Praetor's state store quota. A restore may use the quota's reserve, so a
 * copy can succeed although every later write would be rejected. Pure.
 */
public final class QuotaCheck {
    private static final String CHECK = "quota";
    private static final int MAX_PERCENT = 90;

    /** The usage with the recommended heap, which is below the level at which {@code doctor} warns. */
    private static final int RECOMMENDED_PERCENT = 70;

    private QuotaCheck() {}

    /**
     * Checks the running standbys that report their capacity.
     *
     * @param stateBytes the state's size in Praetor's heap
     */
    public static Finding of(long stateBytes, List<LanAgent> agents) {
        return smallest(stateBytes, agents)
                .map(QuotaCheck::of)
                .orElseGet(() -> Finding.ok(
                        CHECK, describe(stateBytes) + "; give each standby at least " + heapOption(stateBytes)));
    }

    /** Returns the usage on the standby with the smallest heap. Non-voters count, because they will be promoted. */
    static Optional<StoreUsage> smallest(long stateBytes, List<LanAgent> agents) {
        return agents.stream()
                .filter(LanAgent::isStandby)
                .map(standby -> new StoreUsage(
                        stateBytes,
                        CapacityTag.parse(standby.tags().getOrDefault(CapacityTag.TAG, "")),
                        standby.name()))
                .filter(usage -> usage.quota() != Long.MAX_VALUE)
                .min(Comparator.comparingLong(StoreUsage::quota));
    }

    static Finding of(StoreUsage usage) {
        long percent = usage.bytes() * 100 / usage.quota();
        String message = describe(usage.bytes()) + ", which is " + percent + "% of the quota of " + usage.server()
                + " (" + (usage.quota() >> 20) + " MiB)";
        String fix = "Restart each standby with at least " + heapOption(usage.bytes()) + ", or delete data";
        if (percent > MAX_PERCENT) {
            return Finding.fail(CHECK, message + "; a takeover allows at most " + MAX_PERCENT + "%", fix);
        }
        return usage.isHigh() ? Finding.warn(CHECK, message, fix) : Finding.ok(CHECK, message);
    }

    private static String describe(long stateBytes) {
        return "The state needs " + Math.ceilDiv(stateBytes, 1L << 20) + " MiB of memory";
    }

    static String heapOption(long stateBytes) {
        return "PRAETOR_JAVA_OPTIONS=-Xmx" + (CapacityTag.heapFor(stateBytes * 100 / RECOMMENDED_PERCENT) >> 20) + "m";
    }
}
