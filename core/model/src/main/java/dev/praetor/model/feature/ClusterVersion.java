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
    /** The tables that every Raft snapshot has, and their commands. No cluster has this version. */
    BASELINE(0, "", ""),

    /** Everything else that the previous release supports. The names are stored in this order. */
    V4(4, "0.9.0", """
        backup history join mesh oidc peering ports token-names ttl zones agentless backup-schedule ca-rotation
        migration heartbeats migration-log proxy-options service-list settings config-reports id-case migration-check
        restarts settings-adopt backup-encryption chain-rules remote-maintenance receipts canaries receipt-results
        key-indexes trial-history\
        """),

    /** A recovery from lost quorum keeps indexes within 32 bits, tokens have identities, and the history of any object can be erased. */
    V5(5, "0.10.0", "version-5");

    /** The version of a new cluster, and of one whose upgrade is finished. */
    public static final ClusterVersion NEWEST = values()[values().length - 1];

    /** The newest version of the {@link OldestRelease}. Every server supports it, so every leader stores it. */
    public static final ClusterVersion SHARED = V4;

    private final int number;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<UsedFeature> added;

    /** @param since the oldest supported release that has the version */
    ClusterVersion(int number, String since, String names) {
        this.number = number;
        this.added = Arrays.stream(names.split("\\s+", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> new UsedFeature(name, since))
                .toList();
    }

    /** Returns the version of a cluster that has stored these names. It is never below {@link #SHARED}. */
    public static ClusterVersion of(Collection<String> names) {
        return Arrays.stream(values())
                .takeWhile(next -> SHARED.includes(next)
                        || next.added.stream().map(UsedFeature::name).allMatch(names::contains))
                .toList()
                .getLast();
    }

    /** Returns the number that operators see. */
    public int number() {
        return number;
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
