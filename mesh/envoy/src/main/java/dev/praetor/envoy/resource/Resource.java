package dev.praetor.envoy.resource;

import dev.praetor.base.Digests;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An encoded xDS resource. Its bytes are a sequence of parts, so that resources that differ only in their name and
 * address share the rest. Immutable.
 */
public final class Resource {

    private static final char POLICY_SEPARATOR = '/';

    private final ResourceType type;
    private final String name;
    private final List<Encoded> parts;
    private final String version;
    private final List<String> children;
    private final List<Resource> fallbacks;

    private Resource(
            ResourceType type, String name, List<Encoded> parts, List<String> children, List<Resource> fallbacks) {
        this(type, name, parts, sha256(parts), children, fallbacks);
    }

    private Resource(
            ResourceType type,
            String name,
            List<Encoded> parts,
            String version,
            List<String> children,
            List<Resource> fallbacks) {
        this.type = type;
        this.name = name;
        this.parts = parts;
        this.version = version;
        this.children = children;
        this.fallbacks = fallbacks;
    }

    /** Encodes a resource, and sets its name from the key. */
    public static Resource of(ResourceKey key, Message message) {
        ResourceType type = key.type();
        Encoded encoded = message.with(type.nameField(), key.name()).encode(type.messageType());
        return new Resource(type, key.name(), List.of(encoded), children(type, key.name(), message), List.of());
    }

    /** Returns a listener that shares the bytes of its body with other listeners. */
    public static Resource listener(ResourceKey key, Message address, ListenerBody body) {
        Encoded head =
                Message.of("name", key.name()).with("address", address).encode(ResourceType.LISTENER.messageType());
        List<Resource> fallbacks = body.fallbacks().stream()
                .map(reduced -> listener(key, address, reduced))
                .toList();
        return new Resource(
                ResourceType.LISTENER,
                key.name(),
                List.of(head, body.encoded()),
                body.routes(),
                List.copyOf(fallbacks));
    }

    /**
     * Returns this listener with the version of its access policy appended to its own. Envoy reports versions when it
     * reconnects, so any agent can tell which intentions a proxy enforces.
     */
    public Resource enforcing(String policy) {
        List<Resource> reduced =
                fallbacks.stream().map(fallback -> fallback.enforcing(policy)).toList();
        return new Resource(type, name, parts, version + POLICY_SEPARATOR + policy, children, List.copyOf(reduced));
    }

    /** Returns the access policy in a version, or an empty string if the resource enforces none. */
    public static String policyOf(String version) {
        int separator = version.indexOf(POLICY_SEPARATOR);
        return separator < 0 ? "" : version.substring(separator + 1);
    }

    public ResourceType type() {
        return type;
    }

    public String name() {
        return name;
    }

    /** Returns the parts, whose concatenation is the encoded message. */
    public List<Encoded> parts() {
        return parts;
    }

    /** Returns the total size of the parts in bytes. */
    public int size() {
        int size = 0;
        for (Encoded part : parts) {
            size += part.size();
        }
        return size;
    }

    /** Returns the SHA-256 of the bytes in hexadecimal, followed by any {@linkplain #enforcing access policy}. */
    public String version() {
        return version;
    }

    /**
     * Returns the names of a cluster's endpoints or a listener's routes. Envoy needs them again whenever this resource
     * changes.
     */
    public List<String> children() {
        return children;
    }

    /** Returns the versions to try in order if Envoy rejects this listener. Each serves fewer services. */
    public List<Resource> fallbacks() {
        return fallbacks;
    }

    /** Returns the {@linkplain Encoded#decode canonical tree}, which includes any private key. */
    public Message decode() {
        return parts.stream().map(Encoded::decode).reduce(Message.EMPTY, Message::withAll);
    }

    private static List<String> children(ResourceType type, String name, Message message) {
        if (type == ResourceType.CLUSTER && message.string("type").equals("EDS")) {
            String serviceName = message.string("eds_cluster_config.service_name");
            return List.of(serviceName.isEmpty() ? name : serviceName);
        }
        return type == ResourceType.LISTENER ? ListenerBody.routeNames(message) : List.of();
    }

    /** Returns the SHA-256 of the parts in hexadecimal. */
    public static String sha256(List<Encoded> parts) {
        MessageDigest digest = Digests.sha256();
        parts.forEach(part -> digest.update(part.buffer()));
        return HexFormat.of().formatHex(digest.digest());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Resource resource && type == resource.type && version.equals(resource.version);
    }

    @Override
    public int hashCode() {
        return version.hashCode();
    }

    @Override
    public String toString() {
        return type + " " + name + " " + version;
    }
}
