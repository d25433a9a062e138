package dev.praetor.client;

/**
 * Keeps a service registered until it is closed. If the agent loses the service, the client registers it again.
 *
 * {@snippet lang = java :
 * try (Registration registered = client.services().register(Service.named("web").port(8080))) {
 *     System.out.println("others find " + registered.id());
 * }
 * }
 *
 * <p>Thread-safe.
 */
public interface Registration extends AutoCloseable {

    /**
     * Returns the ID under which the instance is registered.
     *
     * @return the service ID
     */
    String id();

    /**
     * Closes this registration when the JVM shuts down, including on SIGTERM.
     *
     * {@snippet lang = java :
     * client.services().register(Service.named("worker")).untilShutdown();
     * }
     *
     * @return this registration
     */
    Registration untilShutdown();

    /**
     * Evaluates the {@linkplain Check#heartbeat heartbeat checks} and reports their results now, instead of at the next
     * interval. Call it when the application's health has changed. Does not wait for the agent.
     */
    void sendHeartbeat();

    /**
     * Deregisters the instance, waiting at most two seconds. If no agent responds, the cluster removes the instance
     * within two minutes.
     */
    @Override
    void close();
}
