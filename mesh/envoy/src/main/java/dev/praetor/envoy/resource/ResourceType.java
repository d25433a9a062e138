package dev.praetor.envoy.resource;

import org.jspecify.annotations.Nullable;

/** The xDS resource types, in the order in which updates are sent. */
public enum ResourceType {
    SECRET("envoy.extensions.transport_sockets.tls.v3.Secret", "name"),
    CLUSTER("envoy.config.cluster.v3.Cluster", "name"),
    ENDPOINTS("envoy.config.endpoint.v3.ClusterLoadAssignment", "cluster_name"),
    LISTENER("envoy.config.listener.v3.Listener", "name"),
    ROUTE("envoy.config.route.v3.RouteConfiguration", "name");

    private final String messageType;
    private final String typeUrl;
    private final String nameField;

    ResourceType(String messageType, String nameField) {
        this.messageType = messageType;
        this.typeUrl = "type.googleapis.com/" + messageType;
        this.nameField = nameField;
    }

    public static @Nullable ResourceType ofTypeUrl(String url) {
        for (ResourceType type : values()) {
            if (type.typeUrl.equals(url)) {
                return type;
            }
        }
        return null;
    }

    public String messageType() {
        return messageType;
    }

    public String typeUrl() {
        return typeUrl;
    }

    public String nameField() {
        return nameField;
    }
}
