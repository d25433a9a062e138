package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.http.Request;
import org.jspecify.annotations.Nullable;

/**
 * The config entry kind and name in a request path.
 *
 * @param kind may be empty
 * @param name everything after the first slash, including further slashes; null if there is no slash
 */
record EntryPath(String kind, @Nullable String name) {

    static EntryPath of(Request request) {
        String path = request.argumentText();
        int slash = path.indexOf('/');
        return slash < 0
                ? new EntryPath(path, null)
                : new EntryPath(path.substring(0, slash), path.substring(slash + 1));
    }
}
