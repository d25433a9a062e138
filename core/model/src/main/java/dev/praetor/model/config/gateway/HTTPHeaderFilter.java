package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes to headers. */
@GoStruct("HTTPHeaderFilter")
public record HTTPHeaderFilter(
        @Nullable Map<String, String> add,
        @Nullable List<String> remove,
        @Nullable Map<String, String> set) {}
