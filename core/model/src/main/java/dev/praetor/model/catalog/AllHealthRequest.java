package dev.praetor.model.catalog;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.Paging;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists the instances of many services with their nodes and checks.
 *
 * @param services the service names; empty for all
 * @param tags the tags that an instance must have
 * @param passing whether all checks of an instance must be passing
 */
@GoStruct("AllHealthRequest")
public record AllHealthRequest(
        String datacenter,
        @Nullable List<String> services,
        @Nullable List<String> tags,
        boolean passing,
        Paging paging,
        @Inline QueryOptions options)
        implements AddressedRead {}
