package dev.praetor.server.endpoint.config;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.config.ConfigEntryListAllRequest;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.IndexedConfigEntries;
import dev.praetor.model.config.IndexedGenericConfigEntries;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.migration.ConsulRelease;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.dispatch.ServiceMethod;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps responses with config entries readable for older releases of Consul. A request does not tell the caller's
 * release, so bound gateways lose their services while any member of a pool might fail to decode them. Otherwise, such
 * an agent could not configure an API gateway, and such a secondary datacenter would replicate no entry at all.
 *
 * @param members returns the members of the LAN and WAN pools
 * @see BoundAPIGatewayConfigEntry#withoutServices
 */
record OlderAgents(Supplier<Stream<Member>> members) {

    static OlderAgents in(Pools pools) {
        return new OlderAgents(() -> Stream.concat(Stream.of(pools.lan()), Stream.ofNullable(pools.wan()))
                .flatMap(pool -> pool.members().stream()));
    }

    ServiceMethod<ConfigEntryQuery, ConfigEntryResponse> adapt(ConfigEntryGet method) {
        return adapt(
                method,
                response -> Stream.ofNullable(response.entry()).toList(),
                (response, entries) -> new ConfigEntryResponse(entries.getFirst(), response.meta()));
    }

    ServiceMethod<ConfigEntryQuery, IndexedConfigEntries> adapt(ConfigEntryList method) {
        return adapt(
                method,
                IndexedConfigEntries::entries,
                (response, entries) -> new IndexedConfigEntries(response.kind(), entries, response.meta()));
    }

    ServiceMethod<ConfigEntryListAllRequest, IndexedGenericConfigEntries> adapt(ConfigEntryListAll method) {
        return adapt(
                method,
                IndexedGenericConfigEntries::entries,
                (response, entries) -> new IndexedGenericConfigEntries(entries, response.meta()));
    }

    private <Q, R> ServiceMethod<Q, R> adapt(
            ServiceMethod<Q, R> method,
            Function<R, List<ConfigEntry>> entriesOf,
            BiFunction<R, List<ConfigEntry>, R> withEntries) {
        return (request, permissions) -> method.call(request, permissions).map(response -> {
            List<ConfigEntry> entries = entriesOf.apply(response.value());
            List<ConfigEntry> readable = readable(entries);
            return readable.equals(entries)
                    ? response
                    : new RpcResponse<>(withEntries.apply(response.value(), readable), Encodings.NONE);
        });
    }

    List<ConfigEntry> readable(List<ConfigEntry> entries) {
        if (entries.stream().noneMatch(BoundAPIGatewayConfigEntry.class::isInstance) || !arePresent()) {
            return entries;
        }
        return entries.stream()
                .map(entry -> entry instanceof BoundAPIGatewayConfigEntry bound ? bound.withoutServices() : entry)
                .toList();
    }

    private boolean arePresent() {
        return members.get()
                .filter(member -> member.status() != MemberStatus.LEFT)
                .flatMap(member -> ConsulRelease.parse(member.tag("build")).stream())
                .anyMatch(release -> release.isBefore(BoundAPIGatewayConfigEntry.SERVICES_SINCE));
    }
}
