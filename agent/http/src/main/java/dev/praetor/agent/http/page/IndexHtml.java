package dev.praetor.agent.http.page;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.UiConfig;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Inserts the base path and settings into the web UI's {@code index.html}. Immutable. */
final class IndexHtml {

    private static final String SETTINGS = "<meta name=\"praetor-settings\" content=\"";
    private static final String BASE = "<base href=\"";

    /** Preserves every byte, because a custom index.html need not be UTF-8. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    private final String address;
    private final String settings;
    private final ConsulTemplate consul;

    /**
     * @param agent the startup configuration
     * @param ui the current UI configuration
     */
    IndexHtml(RuntimeConfig agent, UiConfig ui, boolean aclsEnabled) {
        address = ui.address();
        settings = PageSettings.json(agent, ui, aclsEnabled);
        consul = new ConsulTemplate(ConsulSettings.of(agent, ui, aclsEnabled));
    }

    /** Fills in the placeholders of Praetor's web UI, or those of a copy of Consul's. */
    byte[] render(byte[] html) {
        String text = new String(html, BYTES);
        String filled = text.contains(SETTINGS)
                ? withValue(withValue(text, BASE, address), SETTINGS, settings)
                : consul.render(text);
        return filled.getBytes(BYTES);
    }

    /** Replaces the text between {@code prefix} and the next quote. */
    private static String withValue(String html, String prefix, String value) {
        int start = html.indexOf(prefix);
        int end = start < 0 ? -1 : html.indexOf('"', start + prefix.length());
        if (end < 0) {
            return html;
        }
        return html.substring(0, start + prefix.length()) + asBytes(escape(value)) + html.substring(end);
    }

    /** Returns a string with one character per UTF-8 byte of the text. */
    static String asBytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), BYTES);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("\"", "&quot;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }
}
