package dev.praetor.model.catalog;

import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/** A response with the services of a node, keyed by ID. */
@GoStruct("IndexedNodeServices")
public record IndexedNodeServices(
        @Nullable NodeServices nodeServices, @Inline QueryMeta meta) implements CatalogResponse {}
