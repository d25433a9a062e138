package dev.praetor.agent.config;

import dev.praetor.agent.config.template.TemplateException;
import dev.praetor.agent.config.template.Templates;
import dev.praetor.base.go.GoQuote;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Expands address templates such as {@code {{ GetInterfaceIP "eth0" }}}. Not thread-safe. */
final class AddressTemplate {

    private final HostAddresses host;
    private @Nullable Templates templates;

    AddressTemplate(HostAddresses host) {
        this.host = host;
    }

    /**
     * Expands all templates and trims the result.
     *
     * @throws ConfigException if a template fails to parse or evaluate
     */
    String expand(String text) throws ConfigException {
        try {
            return expandWithRawError(text);
        } catch (ConfigException e) {
            throw new ConfigException("error parsing " + GoQuote.quote(text) + ": " + e.text());
        }
    }

    /** Like {@link #expand}, with a shorter error message. */
    String expandWithRawError(String text) throws ConfigException {
        if (!Templates.isIn(text)) {
            return text.strip();
        }
        if (templates == null) {
            // Initialize lazily, because most configurations have no templates.
            templates = new Templates(host.machine());
        }
        try {
            return templates.expand(text).strip();
        } catch (TemplateException e) {
            throw new ConfigException(e.text());
        }
    }

    /** Splits a list of addresses at whitespace. */
    static List<String> split(String expanded) {
        return Arrays.stream(expanded.split("\\s+", -1))
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
