package dev.praetor.agent.http.page;

import java.nio.file.Path;

/** The result of looking up a web UI path. */
sealed interface UiLookup {

    /**
     * A file in memory.
     *
     * @param immutable whether the content at this path never changes, so browsers need not revalidate
     */
    record InMemory(PageFile file, boolean immutable) implements UiLookup {}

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
    record Directory(String name) implements UiLookup {}

    /** Not found, with an error message. */
    record NotFound(String message) implements UiLookup {}

    UiLookup NOT_FOUND = new NotFound("404 page not found");
}
