package dev.praetor.agent.watch;

import dev.praetor.base.text.RedactedUrl;
import dev.praetor.check.HttpCaller;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each watch result to the watch's HTTP endpoint and logs the outcome. Blocks; confined to the watch's thread.
 */
final class HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final HttpHandlerSettings settings;
    private final HttpCaller caller;

    HttpHandler(HttpHandlerSettings settings, HttpCaller caller) {
        this.settings = settings;
        this.caller = caller;
    }

    void deliver(String index, byte[] result) {
        switch (caller.call(buildCall(index, result))) {
            case HttpCaller.Result.Failed(String text) ->
                LOG.atError()
                        .addKeyValue("watch", RedactedUrl.of(settings.path()))
                        .addKeyValue("error", text)
                        .log("Failed to invoke http watch handler");
            case HttpCaller.Result.Responded response -> {
                if (response.code() >= 200 && response.code() <= 299) {
                    LOG.atTrace()
                            .addKeyValue("watch", RedactedUrl.of(settings.path()))
                            .addKeyValue("output", response.output())
                            .log("http watch handler output");
                } else {
                    LOG.atError()
                            .addKeyValue("watch", RedactedUrl.of(settings.path()))
                            .addKeyValue("status", response.status())
                            .addKeyValue("output", response.output())
                            .log("http watch handler failed with output");
                }
            }
        }
    }

    private HttpCaller.Call buildCall(String index, byte[] result) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("User-Agent", List.of("Praetor"));
        headers.put("Content-Type", List.of("application/json"));
        settings.header().forEach((name, values) -> headers.put(canonical(name), values));
        headers.put("X-Consul-Index", List.of(index));
        return new HttpCaller.Call(
                settings.method(),
                settings.path(),
                headers,
                new String(result, StandardCharsets.UTF_8) + "\n",
                "",
                settings.tlsSkipVerify(),
                true,
                settings.timeout(),
                ScriptHandler.MAX_OUTPUT_BYTES);
    }

    /** Canonicalizes a header name as Go does, for example {@code X-Consul-Token}. */
    private static String canonical(String name) {
        StringBuilder text = new StringBuilder(name.length());
        boolean first = true;
        for (int at = 0; at < name.length(); at++) {
            char character = name.charAt(at);
            text.append(first ? Character.toUpperCase(character) : Character.toLowerCase(character));
            first = character == '-';
        }
        return text.toString();
    }
}
