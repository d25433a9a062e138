package dev.praetor.model.migration;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of Consul. A minor release, such as 1.21, is represented by its first patch. */
public record ConsulRelease(int major, int minor, int patch) implements Comparable<ConsulRelease> {
    /** The oldest release of a client agent that works with Praetor's servers. */
    public static final ConsulRelease OLDEST_CLIENT = new ConsulRelease(1, 10);

    /** The oldest release of the servers that Praetor takes over. */
    public static final ConsulRelease OLDEST_SERVER = new ConsulRelease(1, 15);

    /** The newest minor release whose stored formats Praetor knows. */
    public static final ConsulRelease NEWEST = new ConsulRelease(1, 22);

    private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?(?!\\d)");
    private static final Comparator<ConsulRelease> ORDER = Comparator.comparingInt(ConsulRelease::major)
            .thenComparingInt(ConsulRelease::minor)
            .thenComparingInt(ConsulRelease::patch);

    public ConsulRelease(int major, int minor) {
        this(major, minor, 0);
    }

    /** Parses the start of a version or a {@code build} tag, such as {@code 1.21} or {@code 1.21.4+ent:59b8b905}. */
    public static Optional<ConsulRelease> parse(String version) {
        Matcher numbers = VERSION.matcher(version);
        if (!numbers.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(new ConsulRelease(
                Integer.parseInt(numbers.group(1)),
                Integer.parseInt(numbers.group(2)),
                numbers.group(3) == null ? 0 : Integer.parseInt(numbers.group(3))));
    }

    public ConsulRelease minorRelease() {
        return new ConsulRelease(major, minor);
    }

    public boolean isBefore(ConsulRelease other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(ConsulRelease other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + (patch == 0 ? "" : "." + patch);
    }
}
