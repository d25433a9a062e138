package dev.praetor.agent.local;

import java.util.Set;
import java.util.stream.IntStream;

/** An inclusive range of ports that the agent assigns. A bound below 1 disables the range. */
public record PortRange(int min, int max) {

    boolean isEnabled() {
        return min > 0 && max > 0;
    }

    boolean contains(int port) {
        return isEnabled() && port >= min && port <= max;
    }

    /** Returns the lowest port that is not in use, or 0 if there is none. */
    int lowestFree(Set<Integer> used) {
        return isEnabled()
                ? IntStream.rangeClosed(min, Math.min(max, 65_535))
                        .filter(port -> !used.contains(port))
                        .findFirst()
                        .orElse(0)
                : 0;
    }
}
