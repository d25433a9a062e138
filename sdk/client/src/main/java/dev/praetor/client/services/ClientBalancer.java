package dev.praetor.client.services;

import dev.praetor.client.Balancer;
import dev.praetor.client.Instance;
import dev.praetor.client.NoInstanceException;
import dev.praetor.client.Pick;
import dev.praetor.client.PraetorException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Watch;
import dev.praetor.client.http.Failures;
import dev.praetor.client.http.Futures;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Balances across the instances that a watch reports.
 *
 * @param selector tracks the calls in flight
 * @param fallback the fallback for when the watch has no instances
 * @param noInstanceException creates the exception for when there is no instance at all
 */
record ClientBalancer(
        Watch<List<Instance>> watch,
        InstanceSelector selector,
        List<Instance> fallback,
        Supplier<NoInstanceException> noInstanceException)
        implements Balancer {

    private List<Instance> knownInstances() {
        try {
            return watch.current();
        } catch (RefusedException | UnreadableException problem) {
            if (fallback.isEmpty()) {
                throw problem;
            }
            return List.of();
        }
    }

    private Load choose() {
        List<Instance> known = knownInstances();
        List<Instance> candidates = known.isEmpty() ? fallback : known;
        if (candidates.isEmpty()) {
            throw noInstanceException.get();
        }
        return selector.choose(candidates);
    }

    @Override
    public Instance next() {
        return choose().instance();
    }

    @Override
    public Pick pick() {
        return choose().pick();
    }

    @Override
    public <R> CompletableFuture<R> call(Function<Instance, CompletableFuture<R>> call) {
        Pick pick = pick();
        CompletableFuture<R> result;
        try {
            result = call.apply(pick.instance());
        } catch (RuntimeException | Error failure) {
            pick.close();
            throw failure;
        }
        Futures.whenDone(result, (value, failure) -> {
            if (failure != null && Failures.unwrap(failure) instanceof ConnectException) {
                pick.unreachable();
            }
            pick.close();
        });
        return result;
    }

    @Override
    public Balancer orElse(Instance... fallbackInstances) {
        return new ClientBalancer(watch, selector, List.of(fallbackInstances), noInstanceException);
    }

    @Override
    public Balancer onProblem(Consumer<? super PraetorException> listener) {
        watch.onProblem(listener);
        return this;
    }

    @Override
    public void close() {
        watch.close();
    }
}
