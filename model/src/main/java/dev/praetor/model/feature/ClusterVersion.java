package dev.praetor.model.feature;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a cluster's servers may put into the Raft log. Every log command and table names the version that it needs. The
 * design note of {@code dev.praetor.server.feature} explains how the version is raised.
 *
 * <p>A version is stored, and exchanged between servers, as the names of the features that it adds. Clusters have stored
 * the released names, so they never change. A new version needs only one, such as {@code version-5}.
 */
public enum ClusterVersion {

    /** The tables and commands of 0.2.0. No cluster has this version. */
    BASELINE,

    /** Everything that 0.8.0 offered without {@code operator finish-upgrade}. Every cluster has at least this version. */
    V1(
            since(
                    "0.3.0",
                    "backup",
                    "history",
                    "join",
                    "mesh",
                    "oidc",
                    "peering",
                    "ports",
                    "token-names",
                    "ttl",
                    "zones"),
            since("0.4.0", "agentless", "backup-schedule", "ca-rotation", "migration"),
            since("0.5.0", "heartbeats", "migration-log", "proxy-options", "service-list", "settings"),
            since("0.6.0", "config-reports", "id-case", "migration-check", "restarts", "settings-adopt"),
            since("0.8.0", "backup-encryption", "chain-rules", "remote-maintenance")),

    /** Receipts, which make everyday writes safe to repeat, and config reports. */
    V2(since("0.6.0", "receipts")),

    /** Canaries, and a separate limit for the results in receipts. */
    V3(since("0.7.0", "canaries", "receipt-results")),

    /** New indexes for restored keys, and trials in history. */
    V4(since("0.8.0", "key-indexes", "trial-history")),

    /** A recovery from lost quorum keeps indexes within 32 bits, tokens have identities, and the history of any object can be erased. */
    V5(since("0.10.0", "version-5"));

    /** The version of a new cluster, and of one whose upgrade is finished. */
    public static final ClusterVersion NEWEST = values()[values().length - 1];

    /** The newest version of the previous release, which every server therefore supports. */
    public static final ClusterVersion SHARED = V4;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<UsedFeature> added;

    ClusterVersion(UsedFeature[]... added) {
        this.added = Arrays.stream(added).flatMap(Arrays::stream).toList();
    }

    private static UsedFeature[] since(String release, String... names) {
        return Arrays.stream(names).map(name -> new UsedFeature(name, release)).toArray(UsedFeature[]::new);
    }

    /**
     * Returns the version of a cluster that has stored these names. Those of {@link #V1} may be missing, because 0.8.0
     * stores each with its first use.
     */
    public static ClusterVersion of(Collection<String> names) {
        ClusterVersion reached = V1;
        for (ClusterVersion next : values()) {
            if (!V1.includes(next)) {
                if (!next.added.stream().map(UsedFeature::name).allMatch(names::contains)) {
                    break;
                }
                reached = next;
            }
        }
        return reached;
    }

    /** Returns the number that operators see. */
    @SuppressWarnings("EnumOrdinal") // Versions are only ever appended.
    public int number() {
        return ordinal();
    }

    public boolean includes(ClusterVersion other) {
        return compareTo(other) >= 0;
    }

    /** Returns the names of this version and all lower ones, from the lowest. */
    public List<String> names() {
        return features().map(UsedFeature::name).toList();
    }

    Stream<UsedFeature> features() {
        return Arrays.stream(values()).filter(this::includes).flatMap(version -> version.added.stream());
    }
}
