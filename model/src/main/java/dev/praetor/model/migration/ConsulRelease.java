package dev.praetor.model.migration;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A minor release of Consul, such as 1.21. */
public record ConsulRelease(int major, int minor) implements Comparable<ConsulRelease> {
    /** The oldest release of a client agent that works with Praetor's servers. */
    public static final ConsulRelease OLDEST_CLIENT = new ConsulRelease(1, 10);

    /** The oldest release of the servers that Praetor takes over. */
    public static final ConsulRelease OLDEST_SERVER = new ConsulRelease(1, 15);

    /** The newest release whose stored formats Praetor knows. */
    public static final ConsulRelease NEWEST = new ConsulRelease(1, 22);

    private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(?!\\d)");
    private static final Comparator<ConsulRelease> ORDER =
            Comparator.comparingInt(ConsulRelease::major).thenComparingInt(ConsulRelease::minor);

    /** Parses the start of a version or a {@code build} tag, such as {@code 1.21} or {@code 1.21.4+ent:59b8b905}. */
    public static Optional<ConsulRelease> parse(String version) {
        Matcher numbers = VERSION.matcher(version);
        return numbers.lookingAt()
                ? Optional.of(new ConsulRelease(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2))))
                : Optional.empty();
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
        return major + "." + minor;
    }
}
