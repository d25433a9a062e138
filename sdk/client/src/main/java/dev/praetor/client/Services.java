package dev.praetor.client;

import java.util.List;

/**
 * Service registration and discovery.
 *
 * {@snippet lang = java :
 * client.services().register(Service.named("web").port(8080)).untilShutdown();
 * List<Instance> all = client.services().instances("orders");
 * }
 *
 * <p>Thread-safe.
 */
public interface Services {

    /**
     * Registers an instance until the returned registration is closed. Returns within the call timeout. If no agent has
     * responded by then, the client keeps trying in the background.
     *
     * @param service the instance to register
     * @return the registration; close it to deregister the instance
     * @throws RefusedException if the agent rejects the service
     */
    Registration register(Service service);

    /**
     * Returns the healthy instances of a service.
     *
     * @param name the service name, such as {@code web}
     * @return the instances; empty if there are none
     */
    List<Instance> instances(String name);

    /**
     * Watches the healthy instances of a service.
     *
     * @param name the service name, such as {@code web}
     * @return a watch whose value is empty while there are no healthy instances
     */
    Watch<List<Instance>> watch(String name);

    /**
     * Returns a client-side load balancer over the healthy instances of a service. Create one per service and reuse it.
     *
     * @param name the service name, such as {@code orders}
     * @param strategy the load balancing strategy
     * @return the balancer
     */
    Balancer balancer(String name, Balancing strategy);
}
