package dev.praetor.server.backup;

import dev.praetor.protocol.snapshot.Destination;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names snapshots {@code consul-UNIXNANOS.snap}, plus {@code .age} if encrypted, and selects those to delete. Pure.
 *
 * <p>Clusters may share a destination, so the six digits below the millisecond are a hash of the <em>owner</em>, which
 * identifies the cluster. A list of the cluster's files would not do: in the state, a restore would copy it to another
 * cluster, and in the destination, it would need more permissions. The hash is never 0, which earlier releases wrote.
 */
final class SnapshotNames {

    private static final Pattern NAME = Pattern.compile("consul-[1-9][0-9]{18}\\.snap(\\.age)?");
    private static final long NANOS_PER_MILLI = 1_000_000;

    private SnapshotNames() {}

    static String at(Instant time, String owner) {
        long hash =
                UUID.nameUUIDFromBytes(owner.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
        return "consul-" + (time.toEpochMilli() * NANOS_PER_MILLI + 1 + Math.floorMod(hash, NANOS_PER_MILLI - 1))
                + ".snap";
    }

    static boolean anyBefore(List<String> names, Instant time) {
        return names.stream()
                .anyMatch(name -> NAME.matcher(name).matches() && name.compareTo("consul-" + time.toEpochMilli()) < 0);
    }

    /**
     * Returns the oldest snapshots beyond {@code retain}. Another owner's, and names such as {@code consul-20250101.snap}, are not
     * ours to delete. Snapshots dated after the new one have their own limit of {@code retain}. Either their clock or
     * the current one was wrong, and a common limit could delete the snapshots that are really the newest.
     *
     * @param saved the new snapshot, which is kept even if the clock has moved backward
     * @param retain at least 1
     */
    static List<String> expired(List<String> names, String saved, int retain) {
        return names.stream()
                .filter(name -> NAME.matcher(name).matches() && !name.equals(saved))
                .filter(name -> Destination.ownerOf(name).equals(Destination.ownerOf(saved)))
                .sorted(Comparator.reverseOrder())
                .collect(Collectors.partitioningBy(name -> name.compareTo(saved) > 0))
                .values()
                .stream()
                .flatMap(group -> group.stream().skip(retain - 1L))
                .sorted()
                .toList();
    }
}
