package dev.praetor.agent.http.page;

import java.nio.file.Path;

/** The result of looking up a web UI path. */
sealed interface UiLookup {

    /**
     * A file in memory.
     *
     * @param lasting whether the content at this path never changes, so browsers need not revalidate
     */
    record Whole(PageFile file, boolean lasting) implements UiLookup {}

    /**
     * A file that is streamed from disk.
     *
     * @param tag the ETag
     */
    record Large(Path file, String contentType, String tag) implements UiLookup {}

    /**
     * A directory with its own index.html, requested without the trailing slash that its relative links need.
     *
     * @param name the last path segment
     */
    record Folder(String name) implements UiLookup {}

    /** Not found, with an error message. */
    record Nothing(String text) implements UiLookup {}

    UiLookup NOTHING = new Nothing("404 page not found");
}
