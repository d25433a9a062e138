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

    private static final Header CACHE_FOR_A_YEAR = new Header("Cache-Control", "public, max-age=31536000, immutable");
    private static final Header NO_CACHING = new Header("Cache-Control", "no-cache");
    private static final Header VARY_ENCODING = new Header("Vary", "Accept-Encoding");
    private static final Header COMPRESSED = new Header("Content-Encoding", "gzip");

    private final LiveSettings settings;
    private final Executor blocking;

    /** @param blocking reads large files */
    UiResponses(LiveSettings settings, Executor blocking) {
        this.settings = settings;
        this.blocking = blocking;
    }

    /**
     * @param siteHeaders the site's headers
     */
    Response response(Request request, UiLookup found, List<Header> siteHeaders) {
        return switch (found) {
            case UiLookup.InMemory(PageFile file, boolean immutable) ->
                inMemory(request, file, headers(siteHeaders, immutable ? CACHE_FOR_A_YEAR : NO_CACHING, VARY_ENCODING));
            case UiLookup.Large large -> large(request, large, headers(siteHeaders, NO_CACHING));
            case UiLookup.Directory(String name) -> {
                // Relative, so that it works behind a proxy that serves the UI at another path.
                String location =
                        URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20") + "/";
                yield new Response(301, null, headers(siteHeaders, new Header("Location", location)), Body.EMPTY);
            }
            case UiLookup.NotFound(String message) ->
                Response.text(404, message + "\n").with(headers(siteHeaders));
        };
    }

    private static Response inMemory(Request request, PageFile file, List<Header> headers) {
        PageFile.Variant compressed = Gzip.isAccepted(request.header("Accept-Encoding")) ? file.compressed() : null;
        PageFile.Variant variant = compressed == null ? file.plain() : compressed;
        headers.add(new Header("ETag", variant.etag()));
        if (isNotModified(request, variant.etag())) {
            return new Response(304, null, headers, Body.EMPTY);
        }
        if (compressed != null) {
            headers.add(COMPRESSED);
        }
        return new Response(200, file.contentType(), headers, variant.bytes());
    }

    private Response large(Request request, UiLookup.Large large, List<Header> headers) {
        headers.add(new Header("ETag", large.tag()));
        if (isNotModified(request, large.tag())) {
            return new Response(304, null, headers, Body.EMPTY);
        }
        return new Response(200, large.contentType(), headers, Body.EMPTY, new FileStream(large.file(), blocking));
    }

    /** Returns the headers except those that the user configured, which the server adds. */
    private List<Header> headers(List<Header> siteHeaders, Header... extra) {
        List<Header> configured = settings.get().responseHeaders();
        List<Header> headers = new ArrayList<>();
        Stream.concat(siteHeaders.stream(), Stream.of(extra))
                .filter(header ->
                        configured.stream().noneMatch(each -> each.name().equals(header.name())))
                .forEach(headers::add);
        return headers;
    }

    /** Whether the client's cached copy is current. */
    private static boolean isNotModified(Request request, String tag) {
        String ifNoneMatch = request.header("If-None-Match");
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (ifNoneMatch == null || !reads) {
            return false;
        }
        for (String each : ifNoneMatch.split(",", -1)) {
            String candidate = each.strip();
            if (candidate.equals("*") || opaque(candidate).equals(opaque(tag))) {
                return true;
            }
        }
        return false;
    }

    private static String opaque(String tag) {
        return tag.startsWith("W/") ? tag.substring(2) : tag;
    }
}
