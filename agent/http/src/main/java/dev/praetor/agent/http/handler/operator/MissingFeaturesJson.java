package dev.praetor.agent.http.handler.operator;

import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A server's {@code MissingFeatures} field in the autopilot responses. It is omitted if there are none. */
final class MissingFeaturesJson {

    private MissingFeaturesJson() {}

    static void write(@Nullable List<String> features, JsonWriter out) {
        if (features != null) {
            out.key("MissingFeatures");
            out.list(features, Codecs.STRING);
        }
    }
}
