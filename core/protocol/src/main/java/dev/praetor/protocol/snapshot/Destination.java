package dev.praetor.protocol.snapshot;

import java.io.IOException;
import java.util.List;

/** A place that stores snapshots. All methods but {@link #name} block, and one thread calls them at a time. */
public interface Destination {

    /** Returns the last six digits of a scheduled snapshot's name, which identify its cluster, or an empty string. */
    static String ownerOf(String fileName) {
        return fileName.matches("consul-[0-9]{19}\\..*") ? fileName.substring(20, 26) : "";
    }

    /** Returns the name in status reports and logs: a directory, or {@code s3://BUCKET}. */
    String name();

    /** Stores a snapshot. The file appears only when it is complete. */
    void store(String fileName, SavedSnapshot.Archive archive) throws IOException;

    /** Lists the file names that retention may consider, in any order. */
    List<String> list() throws IOException;

    /** Deletes a file if it exists. */
    void delete(String fileName) throws IOException;
}
