package dev.praetor.agent.http.page;

import dev.praetor.agent.http.Body;
import dev.praetor.agent.http.Gzip;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Response.Header;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Builds responses for web UI files, with cache headers, compression and conditional requests. Thread-safe. */
final class UiResponses {

    private static final Header KEEP_FOR_A_YEAR = new Header("Cache-Control", "public, max-age=31536000, immutable");
    private static final Header NO_CACHING = new Header("Cache-Control", "no-cache");
    private static final Header BY_ENCODING = new Header("Vary", "Accept-Encoding");
    private static final Header COMPRESSED = new Header("Content-Encoding", "gzip");

    private final LiveSettings settings;
    private final Executor blocking;

    /** @param blocking reads large files */
    UiResponses(LiveSettings settings, Executor blocking) {
        this.settings = settings;
        this.blocking = blocking;
    }

    /**
     * @param own the site's headers
     */
    Response response(Request request, UiLookup found, List<Header> own) {
        return switch (found) {
            case UiLookup.Whole(PageFile file, boolean lasting) ->
                whole(request, file, headers(own, lasting ? KEEP_FOR_A_YEAR : NO_CACHING, BY_ENCODING));
            case UiLookup.Large large -> large(request, large, headers(own, NO_CACHING));
            case UiLookup.Folder(String name) -> {
                // Relative, so that it works behind a proxy that serves the UI at another path.
                String to = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20") + "/";
                yield new Response(301, null, headers(own, new Header("Location", to)), Body.EMPTY);
            }
            case UiLookup.Nothing(String text) ->
                Response.text(404, text + "\n").with(headers(own));
        };
    }

    private static Response whole(Request request, PageFile file, List<Header> headers) {
        PageFile.Form compressed = Gzip.isAccepted(request.header("Accept-Encoding")) ? file.compressed() : null;
        PageFile.Form form = compressed == null ? file.plain() : compressed;
        headers.add(new Header("ETag", form.tag()));
        if (isKnown(request, form.tag())) {
            return new Response(304, null, headers, Body.EMPTY);
        }
        if (compressed != null) {
            headers.add(COMPRESSED);
        }
        return new Response(200, file.contentType(), headers, form.bytes());
    }

    private Response large(Request request, UiLookup.Large large, List<Header> headers) {
        headers.add(new Header("ETag", large.tag()));
        if (isKnown(request, large.tag())) {
            return new Response(304, null, headers, Body.EMPTY);
        }
        return new Response(200, large.contentType(), headers, Body.EMPTY, new FileStream(large.file(), blocking));
    }

    /** Returns the headers except those that the user configured, which the server adds. */
    private List<Header> headers(List<Header> own, Header... further) {
        List<Header> configured = settings.get().responseHeaders();
        List<Header> headers = new ArrayList<>();
        Stream.concat(own.stream(), Stream.of(further))
                .filter(header ->
                        configured.stream().noneMatch(each -> each.name().equals(header.name())))
                .forEach(headers::add);
        return headers;
    }

    /** Whether the client's cached copy is current. */
    private static boolean isKnown(Request request, String tag) {
        String known = request.header("If-None-Match");
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (known == null || !reads) {
            return false;
        }
        for (String each : known.split(",", -1)) {
            String mark = each.strip();
            if (mark.equals("*") || opaque(mark).equals(opaque(tag))) {
                return true;
            }
        }
        return false;
    }

    private static String opaque(String tag) {
        return tag.startsWith("W/") ? tag.substring(2) : tag;
    }
}
