package dev.praetor.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The definition of a service instance to register.
 *
 * {@snippet lang = java :
 * Service web = Service.named("web").port(8080).tag("v2").check(Check.http("/health"));
 * try (Registration registered = client.services().register(web)) {
 *     System.out.println("registered as " + registered.id());
 * }
 * }
 *
 * <p>By default the instance uses its agent's address and a heartbeat check. Immutable: each setter returns a copy.
 */
public final class Service {

    private final String name;
    private final String id;
    private final String address;
    private final int port;
    private final List<String> tags;
    private final Map<String, String> meta;
    private final List<Check> checks;
    private final Weights weights;

    private record Weights(int passing, int warning) {}

    private Service(
            String name,
            String id,
            String address,
            int port,
            List<String> tags,
            Map<String, String> meta,
            List<Check> checks,
            Weights weights) {
        this.name = name;
        this.id = id;
        this.address = address;
        this.port = port;
        this.tags = tags;
        this.meta = meta;
        this.checks = checks;
        this.weights = weights;
    }

    /**
     * Returns a service with the given name and default settings.
     *
     * @param name the name used for service discovery, such as {@code web}
     * @return the service
     */
    public static Service named(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("The service name must not be empty.");
        }
        return new Service(name, "", "", 0, List.of(), Map.of(), List.of(), new Weights(1, 1));
    }

    /**
     * Sets the service ID. The default combines the name, host and port, so a restarted application replaces its
     * previous registration. Without a port, the process ID is used instead.
     *
     * @param newId the ID, unique per agent
     * @return a modified copy
     */
    public Service id(String newId) {
        return new Service(name, newId, address, port, tags, meta, checks, weights);
    }

    /**
     * Sets the port.
     *
     * @param newPort the port, from 1 to 65535
     * @return a modified copy
     */
    public Service port(int newPort) {
        if (newPort < 1 || newPort > 65_535) {
            throw new IllegalArgumentException("The port must be between 1 and 65535, got " + newPort + ".");
        }
        return new Service(name, id, address, newPort, tags, meta, checks, weights);
    }

    /**
     * Sets the address that clients connect to.
     *
     * @param host the IP address or host name
     * @return a modified copy
     */
    public Service address(String host) {
        return new Service(name, id, host, port, tags, meta, checks, weights);
    }

    /**
     * Adds a tag.
     *
     * @param tag the tag, such as {@code v2}
     * @return a modified copy
     */
    public Service tag(String tag) {
        return new Service(name, id, address, port, with(tags, tag), meta, checks, weights);
    }

    /**
     * Adds a metadata entry.
     *
     * @param key the key, made of letters, digits, {@code -} and {@code _}
     * @param value the value, at most 512 characters
     * @return a modified copy
     */
    public Service meta(String key, String value) {
        Map<String, String> copy = new LinkedHashMap<>(meta);
        copy.put(key, value);
        return new Service(name, id, address, port, tags, Collections.unmodifiableMap(copy), checks, weights);
    }

    /**
     * Adds a health check. The instance is discoverable while all of its checks pass.
     *
     * @param check the check
     * @return a modified copy
     */
    public Service check(Check check) {
        return new Service(name, id, address, port, tags, meta, with(checks, check), weights);
    }

    /**
     * Sets the instance's share of traffic for {@link Balancing#RANDOM} and DNS SRV records. Both default to 1.
     *
     * @param passing the weight while all checks pass, from 1 to 65535
     * @param warning the weight while a check has a warning, from 0 to 65535
     * @return a modified copy
     */
    public Service weights(int passing, int warning) {
        if (passing < 1 || warning < 0 || Math.max(passing, warning) > 65_535) {
            throw new IllegalArgumentException("The passing weight must be between 1 and 65535 and the warning weight"
                    + " between 0 and 65535, got " + passing + " and " + warning + ".");
        }
        return new Service(name, id, address, port, tags, meta, checks, new Weights(passing, warning));
    }

    private static <T> List<T> with(List<T> list, T element) {
        List<T> copy = new ArrayList<>(list);
        copy.add(element);
        return List.copyOf(copy);
    }

    /**
     * Returns the name used for service discovery.
     *
     * @return the service name
     */
    public String name() {
        return name;
    }

    /**
     * Returns the service ID.
     *
     * @return the ID, or an empty string if the client generates it
     */
    public String id() {
        return id;
    }

    /**
     * Returns the address that clients connect to.
     *
     * @return the address, or an empty string if the agent's address is used
     */
    public String address() {
        return address;
    }

    /**
     * Returns the port.
     *
     * @return the port, or 0 if there is none
     */
    public int port() {
        return port;
    }

    /**
     * Returns the tags.
     *
     * @return the tags, in the order they were added
     */
    public List<String> tags() {
        return tags;
    }

    /**
     * Returns the metadata.
     *
     * @return the metadata values by key
     */
    public Map<String, String> meta() {
        return meta;
    }

    /**
     * Returns the health checks.
     *
     * @return the checks; if empty, the client registers a heartbeat check
     */
    public List<Check> checks() {
        return checks;
    }

    /**
     * Returns the weight while all checks pass.
     *
     * @return the weight, at least 1
     */
    public int passingWeight() {
        return weights.passing;
    }

    /**
     * Returns the weight while a check has a warning.
     *
     * @return the weight, at least 0
     */
    public int warningWeight() {
        return weights.warning;
    }

    /** Returns the name and port. */
    @Override
    public String toString() {
        return name + ":" + port;
    }
}
