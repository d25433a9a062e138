package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Match criteria for an HTTP request. At most one path field is set. */
@GoStruct("IntentionHTTPPermission")
public record IntentionHTTPPermission(
        @OmitEmpty String pathExact,
        @OmitEmpty String pathPrefix,
        @OmitEmpty String pathRegex,
        @OmitEmpty @Nullable List<IntentionHTTPHeaderPermission> header,
        @OmitEmpty @Nullable List<String> methods) {}
