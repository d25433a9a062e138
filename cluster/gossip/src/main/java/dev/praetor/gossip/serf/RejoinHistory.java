package dev.praetor.gossip.serf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks up past members in a serf snapshot, without opening its pool. */
public final class RejoinHistory {

    private RejoinHistory() {}

    /**
     * Returns each {@code ip:port} at which a member was alive since the file was last compacted, even if it has left.
     * Returns none if the file is unreadable, which opening the pool reports. Blocks.
     */
    public static Set<String> addressesOf(String name, Path snapshot) {
        String prefix = "alive: " + name + " ";
        try {
            return new RejoinFile(snapshot)
                    .read()
                    .lines()
                    .filter(line -> line.startsWith(prefix) && line.lastIndexOf(' ') < prefix.length())
                    .map(line -> line.substring(prefix.length()))
                    .collect(Collectors.toSet());
        } catch (IOException unreadable) {
            return Set.of();
        }
    }
}
