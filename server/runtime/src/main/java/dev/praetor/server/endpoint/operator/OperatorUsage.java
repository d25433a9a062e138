package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.OperatorUsageRequest;
import dev.praetor.model.operator.ServiceUsage;
import dev.praetor.model.operator.Usage;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.NotLeaderException;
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
public record OperatorUsage(Watches watches, String datacenter, DatacenterCalls remoteDatacenters)
        implements ServiceMethod<OperatorUsageRequest, Usage> {

    @Override
    public Reply<RpcResponse<Usage>> call(OperatorUsageRequest request, Permissions permissions) {
        Reply<RpcResponse<Usage>> read = watches.read(
                Read.listing(new CountUsage(), (usage, meta) -> new Usage(Map.of(datacenter, usage), meta)),
                request.request().options());
        PendingReply<RpcResponse<Usage>> reply = new PendingReply<>(read::cancel);
        read.whenDone(outcome -> reply.complete(withoutRetry(outcome)));
        return request.global()
                ? reply.then(local -> addOtherDatacenters(request, local, remoteDatacenters.names()))
                : reply;
    }

    /** Queries the other datacenters in turn, skipping any that do not respond. */
    private Reply<RpcResponse<Usage>> addOtherDatacenters(
            OperatorUsageRequest request, RpcResponse<Usage> accumulated, List<String> remaining) {
        if (remaining.isEmpty()) {
            return Reply.of(accumulated);
        }
        DCSpecificRequest remote = new DCSpecificRequest(
                remaining.getFirst(),
                request.request().nodeMetaFilters(),
                request.request().source(),
                request.request().peerName(),
                request.request().options());
        return remoteDatacenters
                .call(remaining.getFirst(), OperatorMethods.USAGE, new OperatorUsageRequest(remote, false))
                .map(response -> merge(accumulated.value(), response.value()))
                .otherwise(unreachable -> Reply.of(accumulated))
                .then(response -> addOtherDatacenters(request, response, remaining.subList(1, remaining.size())));
    }

    private static RpcResponse<Usage> merge(Usage local, Usage remote) {
        Map<String, ServiceUsage> all = new TreeMap<>(orEmpty(local.usage()));
        all.putAll(orEmpty(remote.usage()));
        return new RpcResponse<>(new Usage(all, local.meta()), Encodings.NONE);
    }

    private static Map<String, ServiceUsage> orEmpty(@Nullable Map<String, ServiceUsage> usage) {
        return usage == null ? Map.of() : usage;
    }

    /** Keeps the request from being forwarded to the leader. */
    private static <T> Outcome<T> withoutRetry(Outcome<T> outcome) {
        return outcome instanceof Outcome.Failure<T>(NotLeaderException cause)
                ? new Outcome.Failure<>(RpcException.from(cause))
                : outcome;
    }
}
