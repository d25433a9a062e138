package dev.praetor.model.config;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the entries of several kinds. */
@GoStruct("ConfigEntryListAllRequest")
public record ConfigEntryListAllRequest(
        @Nullable List<String> kinds,
        String datacenter,
        @Inline QueryOptions options) implements AddressedRead {}
