package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.Paging;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Reads a page of the keys under a prefix. A position is a key or, with a separator, the name of a group.
 *
 * @param namesOnly whether to list key names instead of entries
 * @param separator groups the names; empty for no grouping
 */
@GoStruct("KeyPageRequest")
public record KeyPageRequest(
        String datacenter,
        Bytes prefix,
        boolean namesOnly,
        Bytes separator,
        Paging paging,
        @Inline QueryOptions options)
        implements AddressedRead {}
