package dev.praetor.model.catalog;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.PageInfo;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of instances, ordered by service, node and ID. There are none in the response to a count. */
@GoStruct("HealthPage")
public record HealthPage(
        @Nullable List<CheckServiceNode> nodes,
        PageInfo page,
        @Inline QueryMeta meta) implements OrderedResponse {}
