package dev.praetor.model.federation;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Reads the federation state of a datacenter.
 *
 * @param datacenter the datacenter to look up; unlike in other requests, not the routing target
 * @param targetDatacenter the datacenter whose servers handle the request
 */
@GoStruct("FederationStateQuery")
public record FederationStateQuery(
        String datacenter, String targetDatacenter, @Inline QueryOptions options) {}
