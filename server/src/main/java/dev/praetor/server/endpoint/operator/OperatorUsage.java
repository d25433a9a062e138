package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.NotLeaderException;
import dev.praetor.model.operator.OperatorUsageRequest;
import dev.praetor.model.operator.ServiceUsage;
import dev.praetor.model.operator.Usage;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.route.DatacenterCalls;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.CountUsage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports catalog usage for this datacenter or for all (http-api.md row 118). As in Consul, the server responds from
 * its own state even without a leader, and only the leader can serve a consistent read.
 */
public final class OperatorUsage implements ServiceMethod<OperatorUsageRequest, Usage> {

    private final Watches watches;
    private final String datacenter;
    private final DatacenterCalls others;

    public OperatorUsage(Watches watches, String datacenter, DatacenterCalls others) {
        this.watches = watches;
        this.datacenter = datacenter;
        this.others = others;
    }

    @Override
    public Reply<RpcResponse<Usage>> call(OperatorUsageRequest request, Permissions permissions) {
        Reply<RpcResponse<Usage>> read = watches.read(
                Read.listing(new CountUsage(), (usage, meta) -> new Usage(Map.of(datacenter, usage), meta)),
                request.request().options());
        PendingReply<RpcResponse<Usage>> reply = new PendingReply<>(read::cancel);
        read.whenDone(outcome -> reply.complete(withoutRetry(outcome)));
        return request.global() ? reply.then(here -> inAllDatacenters(request, here, others.names())) : reply;
    }

    /** Queries the other datacenters in turn, skipping any that do not respond. */
    private Reply<RpcResponse<Usage>> inAllDatacenters(
            OperatorUsageRequest request, RpcResponse<Usage> before, List<String> left) {
        if (left.isEmpty()) {
            return Reply.of(before);
        }
        DCSpecificRequest present = new DCSpecificRequest(
                left.getFirst(),
                request.request().nodeMetaFilters(),
                request.request().source(),
                request.request().peerName(),
                request.request().options());
        return others.call(left.getFirst(), OperatorMethods.USAGE, new OperatorUsageRequest(present, false))
                .map(response -> merge(before.value(), response.value()))
                .otherwise(unreachable -> Reply.of(before))
                .then(response -> inAllDatacenters(request, response, left.subList(1, left.size())));
    }

    private static RpcResponse<Usage> merge(Usage here, Usage present) {
        Map<String, ServiceUsage> all = new TreeMap<>(orEmpty(here.usage()));
        all.putAll(orEmpty(present.usage()));
        return new RpcResponse<>(new Usage(all, here.meta()), Encodings.NONE);
    }

    private static Map<String, ServiceUsage> orEmpty(@Nullable Map<String, ServiceUsage> usage) {
        return usage == null ? Map.of() : usage;
    }

    /** Keeps the request from being forwarded to the leader. */
    private static <T> Outcome<T> withoutRetry(Outcome<T> outcome) {
        return outcome instanceof Outcome.Failure<T>(NotLeaderException cause)
                ? new Outcome.Failure<>(new RpcException(String.valueOf(cause.getMessage())))
                : outcome;
    }
}
