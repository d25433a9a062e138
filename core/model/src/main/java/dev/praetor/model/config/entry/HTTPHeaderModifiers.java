package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Modifications to request or response headers. */
@GoStruct("HTTPHeaderModifiers")
public record HTTPHeaderModifiers(
        @OmitEmpty @Nullable Map<String, String> add,
        @OmitEmpty @Nullable Map<String, String> set,
        @OmitEmpty @Nullable List<String> remove) {}
