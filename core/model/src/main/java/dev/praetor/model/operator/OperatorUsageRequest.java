package dev.praetor.model.operator;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Requests catalog usage counts.
 *
 * @param global whether to include all datacenters
 */
@GoStruct("OperatorUsageRequest")
public record OperatorUsageRequest(@Inline DCSpecificRequest request, boolean global) implements AddressedRead {

    @Override
    public String datacenter() {
        return request.datacenter();
    }

    @Override
    public QueryOptions options() {
        return request.options();
    }
}
