package dev.praetor.agent.http.page;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

/** Detects a file's content type from its extension or else its first bytes, as Consul does. Pure. */
final class ContentTypes {

    private static final String HTML = "text/html; charset=utf-8";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String BINARY = "application/octet-stream";
    private static final int SNIFF_BYTES = 512;

    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("css", "text/css; charset=utf-8"),
            Map.entry("gif", "image/gif"),
            Map.entry("htm", HTML),
            Map.entry("html", HTML),
            Map.entry("ico", "image/vnd.microsoft.icon"),
            Map.entry("jpeg", "image/jpeg"),
            Map.entry("jpg", "image/jpeg"),
            Map.entry("js", "text/javascript; charset=utf-8"),
            Map.entry("json", "application/json"),
            Map.entry("map", "application/json"),
            Map.entry("md", "text/markdown; charset=utf-8"),
            Map.entry("mjs", "text/javascript; charset=utf-8"),
            Map.entry("otf", "font/otf"),
            Map.entry("pdf", "application/pdf"),
            Map.entry("png", "image/png"),
            Map.entry("svg", "image/svg+xml"),
            Map.entry("ttf", "font/ttf"),
            Map.entry("txt", TEXT),
            Map.entry("wasm", "application/wasm"),
            Map.entry("webmanifest", "application/manifest+json"),
            Map.entry("webp", "image/webp"),
            Map.entry("woff", "font/woff"),
            Map.entry("woff2", "font/woff2"),
            Map.entry("xml", "text/xml; charset=utf-8"));

    private ContentTypes() {}

    /** @param head the first bytes of the file, or all of them */
    static String of(String name, byte[] head) {
        String extension = name.substring(name.lastIndexOf('.') + 1);
        String known = TYPES.get(extension.toLowerCase(Locale.ROOT));
        return known == null ? ofBytes(head) : known;
    }

    private static String ofBytes(byte[] bytes) {
        String text = new String(bytes, 0, Math.min(bytes.length, SNIFF_BYTES), StandardCharsets.ISO_8859_1);
        String tag = text.stripLeading().toLowerCase(Locale.ROOT);
        if (tag.startsWith("<!doctype html") || tag.startsWith("<html")) {
            return HTML;
        }
        return text.chars().allMatch(c -> c >= ' ' || "\t\n\f\r\u001b".indexOf(c) >= 0) ? TEXT : BINARY;
    }
}
