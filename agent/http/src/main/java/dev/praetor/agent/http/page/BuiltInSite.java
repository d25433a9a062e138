package dev.praetor.agent.http.page;

import dev.praetor.agent.http.Response.Header;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The bundled web UI. It loads nothing from other hosts, and its headers enforce that. */
final class BuiltInSite implements Site {

    private static final List<Header> HEADERS = List.of(
            new Header(
                    "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                            + " base-uri 'self'; form-action 'none'; frame-ancestors 'none'"),
            new Header("X-Frame-Options", "DENY"),
            NO_SNIFFING,
            new Header("Referrer-Policy", "no-referrer"));

    /** Matches an eight-character hash before the extension. Unlike a word, a hash has a digit or capital letter. */
    private static final Pattern HASHED =
            Pattern.compile("assets/.*-(?=[a-z_-]*[A-Z0-9])[A-Za-z0-9_-]{8}\\.[a-z0-9.]+");

    private final Map<String, UiLookup> files = new HashMap<>();
    private final UiLookup document;

    /**
     * @param built the built files by name
     */
    BuiltInSite(Map<String, byte[]> built, IndexHtml settings) {
        built.forEach(this::add);
        add(DOCUMENT, settings.render(built.getOrDefault(DOCUMENT, new byte[0])));
        document = files.getOrDefault(DOCUMENT, UiLookup.NOT_FOUND);
    }

    private void add(String name, byte[] bytes) {
        files.put(
                name,
                new UiLookup.InMemory(
                        PageFile.of(name, bytes), HASHED.matcher(name).matches()));
    }

    @Override
    public boolean isInMemory() {
        return true;
    }

    @Override
    public UiLookup find(PageAddress address) {
        return files.getOrDefault(address.name(), address.isAsset() ? UiLookup.NOT_FOUND : document);
    }

    @Override
    public List<Header> headers() {
        return HEADERS;
    }
}
