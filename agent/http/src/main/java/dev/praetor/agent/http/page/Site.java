package dev.praetor.agent.http.page;

import dev.praetor.agent.http.Response.Header;
import java.io.IOException;
import java.util.List;

/** The files of a web UI, rendered for one configuration. Thread-safe. */
interface Site {

    String DOCUMENT = "index.html";

    /** The directory of static assets. */
    String ASSETS = "assets/";

    /** Disables content type sniffing in browsers. */
    Header NO_SNIFFING = new Header("X-Content-Type-Options", "nosniff");

    /** Whether {@link #find} does no I/O. */
    boolean isInMemory();

    /**
     * Returns the file at a path, or index.html if there is none, because the UI does its own routing. Blocks unless
     * the site is in memory.
     */
    UiLookup find(PageAddress address) throws IOException;

    /** Returns the headers of every response, unless the configuration overrides them. */
    List<Header> headers();
}
