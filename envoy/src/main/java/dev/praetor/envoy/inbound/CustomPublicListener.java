package dev.praetor.envoy.inbound;

import dev.praetor.envoy.common.FilterChains;
import dev.praetor.envoy.common.Lists;
import dev.praetor.envoy.rbac.Authorization;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import java.util.List;

/** The user's own public listener. Each of its filter chains gets mutual TLS and intentions, whatever it specifies. */
record CustomPublicListener(Message listener, InboundSecurity security) implements ResourceKey {
    @Override
    public ResourceType type() {
        return ResourceType.LISTENER;
    }

    @Override
    public String name() {
        return listener.string("name");
    }

    @Override
    public Resource compute(Reader reader) {
        Authorization authorization = security.authorization(reader);
        Message socket = security.transportSocket(reader, authorization);
        return Resource.of(
                this,
                FilterChains.map(
                        listener, chain -> authorize(chain, authorization).with("transport_socket", socket)));
    }

    private Message authorize(Message chain, Authorization authorization) {
        List<Message> filters = chain.messages("filters");
        if (security.http() && !filters.isEmpty() && FilterChains.isHttpManager(filters.getLast())) {
            return FilterChains.mapHttpFilters(chain, own -> Lists.concat(authorization.httpFilters(), own));
        }
        return chain.with("filters", Lists.concat(List.of(authorization.networkFilter()), filters));
    }
}
