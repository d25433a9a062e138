package dev.praetor.testing;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Assertions about the state of a server. The application runs concurrently with the test, so each assertion polls for
 * up to two seconds of real time; use {@link #within} to change that. A failure message shows the actual state. Not
 * thread-safe.
 */
public final class ServerAssert {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** One line of the server's instance list. */
    private record Instance(String service, String status, String description) {

        static Instance of(String line) {
            String[] parts = line.split("\t", 3);
            return new Instance(parts[0], parts[1], parts[2]);
        }

        boolean isHealthy(String name) {
            return service.equals(name) && status.equals("passing");
        }
    }

    private final PraetorServer server;
    private Duration timeout = DEFAULT_TIMEOUT;

    ServerAssert(PraetorServer server) {
        this.server = server;
    }

    /**
     * Sets how long the following assertions wait to become true.
     *
     * @param time the timeout; zero to check once
     * @return this assertion
     */
    public ServerAssert within(Duration time) {
        timeout = time;
        return this;
    }

    /**
     * Verifies that a service has an instance whose checks all pass.
     *
     * @param name the service name
     * @return this assertion
     */
    public ServerAssert hasHealthyService(String name) {
        return awaitCondition(
                () -> instances().stream().anyMatch(each -> each.isHealthy(name)),
                () -> "the service " + name + " has no healthy instance. " + describeInstances());
    }

    /**
     * Verifies that a service has no instance whose checks all pass.
     *
     * @param name the service name
     * @return this assertion
     */
    public ServerAssert hasNoHealthyService(String name) {
        return awaitCondition(
                () -> instances().stream().noneMatch(each -> each.isHealthy(name)),
                () -> "the service " + name + " has a healthy instance. " + describeInstances());
    }

    /**
     * Verifies that a service is registered, regardless of its health.
     *
     * @param name the service name
     * @return this assertion
     */
    public ServerAssert hasService(String name) {
        return awaitCondition(
                () -> instances().stream().anyMatch(each -> each.service().equals(name)),
                () -> "the service " + name + " is not registered. " + describeInstances());
    }

    /**
     * Verifies that a service is not registered.
     *
     * @param name the service name
     * @return this assertion
     */
    public ServerAssert hasNoService(String name) {
        return awaitCondition(
                () -> instances().stream().noneMatch(each -> each.service().equals(name)),
                () -> "the service " + name + " is registered. " + describeInstances());
    }

    /**
     * Verifies that a key has the given value.
     *
     * @param key the key name, such as {@code app/color}
     * @param value the exact expected value
     * @return this assertion
     */
    public ServerAssert hasKey(String key, String value) {
        return awaitCondition(
                () -> Objects.equals(server.client().keys().get(key).orElse(null), value),
                () -> "the key " + key + " is not \"" + value + "\". " + describeKeys(key));
    }

    /**
     * Verifies that a key does not exist.
     *
     * @param key the key name, such as {@code app/color}
     * @return this assertion
     */
    public ServerAssert hasNoKey(String key) {
        return awaitCondition(
                () -> server.client().keys().get(key).isEmpty(),
                () -> "the key " + key + " exists. " + describeKeys(key));
    }

    private ServerAssert awaitCondition(BooleanSupplier condition, Supplier<String> failure) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                throw new AssertionError(failure.get());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return this;
    }

    private List<Instance> instances() {
        return server.servers.ask("instances").lines().map(Instance::of).collect(Collectors.toList());
    }

    private String describeInstances() {
        return "Registered instances:"
                + instances().stream()
                        .map(each -> "\n  " + each.service() + ": " + each.description())
                        .collect(Collectors.joining());
    }

    private String describeKeys(String key) {
        String prefix = key.substring(0, key.lastIndexOf('/') + 1);
        return "Keys under \"" + prefix + "\": " + server.client().keys().list(prefix);
    }
}
