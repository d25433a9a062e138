package dev.praetor.envoy.common;

import dev.praetor.envoy.type.Message;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the parts of route configurations that have no matching rules. */
public final class Routes {

    public static final Message MATCH_ALL = Message.of("prefix", "/");

    private Routes() {}

    /** Returns a route that sends all requests to one cluster. */
    public static Message toCluster(String cluster) {
        return Message.of("match", MATCH_ALL).with("route.cluster", cluster);
    }

    public static Message virtualHost(String name, String domain, List<Message> routes) {
        return Message.of("name", name).with("domains", List.of(domain)).with("routes", routes);
    }

    /** Returns a route configuration with one virtual host for all domains. */
    public static Message configuration(String name, String virtualHost, List<Message> routes) {
        return Message.of("name", name).with("virtual_hosts", List.of(virtualHost(virtualHost, "*", routes)));
    }

    /** Returns the field with which an HTTP connection manager requests its routes over RDS. */
    public static Message rds(String name, @Nullable Duration fetchTimeout) {
        return Message.of("rds.route_config_name", name).with("rds.config_source", ConfigSources.ads(fetchTimeout));
    }

    /** Returns a route that fails the requests it matches, so that they do not reach another route's service. */
    public static Message unavailable(Message match) {
        return Message.of("match", match).with("direct_response.status", 503);
    }
}
