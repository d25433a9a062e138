package dev.praetor.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client-side load balancer over the healthy instances of a service. It picks from an in-memory list that a watch
 * keeps up to date.
 *
 * {@snippet lang = java :
 * Balancer orders = client.services().balancer("orders", Balancing.RANDOM)
 *         .orElse(Instance.at("orders.internal", 8080));
 * System.out.println(orders.next().uri("/orders/7"));
 * }
 *
 * <p>During a cluster outage it keeps using the last known instances. The first pick waits for the cluster for at most
 * the call timeout. Thread-safe.
 */
public interface Balancer extends AutoCloseable {

    /**
     * Picks an instance without tracking the call.
     *
     * @return the instance
     * @throws NoInstanceException if there is no instance
     */
    Instance next();

    /**
     * Picks an instance and counts a call as in flight until the pick is closed.
     *
     * @return the pick; close it when the call finishes
     * @throws NoInstanceException if there is no instance
     */
    Pick pick();

    /**
     * Picks an instance and counts a call as in flight until its future completes, normally or not. An instance that
     * refuses the connection is skipped for 10 seconds, unless all instances are unreachable.
     *
     * {@snippet lang = java :
     * Balancer orders = client.services().balancer("orders", Balancing.LEAST_IN_FLIGHT);
     * CompletableFuture<HttpResponse<String>> order = orders.call(instance -> http.sendAsync(
     *         HttpRequest.newBuilder(instance.uri("/orders/7")).build(), HttpResponse.BodyHandlers.ofString()));
     * }
     *
     * @param <R> the result type
     * @param call starts the call
     * @return the future returned by {@code call}
     * @throws NoInstanceException if there is no instance
     */
    <R> CompletableFuture<R> call(Function<Instance, CompletableFuture<R>> call);

    /**
     * Returns a balancer that falls back to the given instances while no healthy instance is known.
     *
     * @param lastResort the fallback instances, balanced with the same strategy
     * @return a new balancer that shares this balancer's watch
     */
    Balancer orElse(Instance... lastResort);

    /**
     * Adds a listener for errors such as a missing permission. The balancer keeps its last known instances. If it has
     * none and no fallback, picks throw the error. Without a listener, errors are logged.
     *
     * @param listener the listener; it also receives the current error, if there is one
     * @return this balancer
     */
    Balancer onProblem(Consumer<? super PraetorException> listener);

    /** Stops watching the service. */
    @Override
    void close();
}
