package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** Match criteria for a header. */
@GoStruct("IntentionHTTPHeaderPermission")
public record IntentionHTTPHeaderPermission(
        String name,
        @OmitEmpty boolean present,
        @OmitEmpty String exact,
        @OmitEmpty String prefix,
        @OmitEmpty String suffix,
        @OmitEmpty String contains,
        @OmitEmpty String regex,
        @OmitEmpty boolean invert,
        @OmitEmpty boolean ignoreCase) {}
