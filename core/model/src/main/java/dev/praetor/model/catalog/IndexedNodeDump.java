package dev.praetor.model.catalog;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing nodes with their services and checks. Nodes imported from peers are listed separately. */
@GoStruct("IndexedNodeDump")
public record IndexedNodeDump(
        @Nullable List<NodeInfo> importedDump,
        @Nullable List<NodeInfo> dump,
        @Inline QueryMeta meta) implements OrderedResponse {}
