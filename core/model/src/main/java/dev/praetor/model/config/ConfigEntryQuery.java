package dev.praetor.model.config;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Reads one entry or lists the entries of a kind.
 *
 * @param kind empty to list all kinds
 * @param name empty when listing
 */
@GoStruct("ConfigEntryQuery")
public record ConfigEntryQuery(
        String kind, String name, String datacenter, @Inline QueryOptions options) implements AddressedRead {}
