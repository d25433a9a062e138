package dev.praetor.model.recovery;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generations of a Raft cluster. Pure.
 *
 * <p>A new cluster has a UUID as its ID, and generation 0. A recovery keeps the first half of the ID and replaces the
 * rest with the generation and a unique suffix: {@code 8f14e45f-ceea-367a-g000001-5a36dedd4}. The length is unchanged.
 * Members reject Raft messages from other generations. The suffix
 * begins with {@code 000} after {@code peers.json}, because a server that joins later knows nothing else about the recovery.
 */
public final class ClusterIds {
    private static final int LENGTH = 36;
    private static final int LINEAGE_LENGTH = 18;
    private static final int SUFFIX_BITS = 36;
    private static final int FORCED_SUFFIX_BITS = 24;
    private static final Pattern RECOVERED = Pattern.compile(".{18}-g([0-9]{6})-([0-9a-f]{9})");

    private ClusterIds() {}

    /** Returns the part of an ID that all generations share. */
    public static String lineage(String id) {
        return id.substring(0, Math.min(id.length(), LINEAGE_LENGTH));
    }

    /** Returns the number of recoveries that a cluster has been through. */
    public static int generation(String id) {
        Matcher recovered = RECOVERED.matcher(id);
        return recovered.matches() ? Integer.parseInt(recovered.group(1)) : 0;
    }

    /** Returns whether {@code peers.json} began this generation. One in 4,096 older, fully random suffixes looks so too. */
    public static boolean isForced(String id) {
        Matcher recovered = RECOVERED.matcher(id);
        return recovered.matches() && Long.parseLong(recovered.group(2), 16) < 1L << FORCED_SUFFIX_BITS;
    }

    /** Returns an ID of the next generation. The random part keeps two independent recoveries from merging. */
    public static String next(String id, RandomGenerator random) {
        return next(id, Math.max(1L << FORCED_SUFFIX_BITS, random.nextLong(1L << SUFFIX_BITS)));
    }

    /** Returns an ID of the next generation on which servers with the same list of voters agree without contact. */
    public static String next(String id, List<String> voters) {
        String seed = id + "\n" + voters.stream().sorted().collect(Collectors.joining("\n"));
        long hash =
                UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
        return next(id, hash >>> (Long.SIZE - FORCED_SUFFIX_BITS));
    }

    private static String next(String id, long suffix) {
        return String.format(Locale.ROOT, "%s-g%06d-%09x", id.substring(0, LINEAGE_LENGTH), generation(id) + 1, suffix);
    }

    /** Returns whether {@code id} is a later generation of the same cluster as {@code other}. */
    public static boolean supersedes(String id, String other) {
        return other.length() == LENGTH
                && id.regionMatches(0, other, 0, LINEAGE_LENGTH)
                && generation(id) > generation(other);
    }
}
