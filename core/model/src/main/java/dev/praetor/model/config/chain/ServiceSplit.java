package dev.praetor.model.config.chain;

import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * A share of the traffic and its destination.
 *
 * @param weight a percentage, rounded to hundredths; all weights sum to 100
 * @param service empty for the requested service
 */
@GoStruct("ServiceSplit")
public record ServiceSplit(
        float weight,
        @OmitEmpty String service,
        @OmitEmpty String serviceSubset,
        @OmitEmpty String namespace,
        @OmitEmpty String partition,
        @OmitEmpty @Nullable HTTPHeaderModifiers requestHeaders,
        @OmitEmpty @Nullable HTTPHeaderModifiers responseHeaders) {

    private static final float HUNDREDTHS = 100;

    public ServiceSplit {
        weight = Math.round(weight * HUNDREDTHS) / HUNDREDTHS;
    }
}
