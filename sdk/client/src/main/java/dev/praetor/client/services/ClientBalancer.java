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
 * @param loads tracks the calls in flight
 * @param lastResort the fallback for when the watch has no instances
 * @param none creates the exception for when there is no instance at all
 */
record ClientBalancer(
        Watch<List<Instance>> watch,
        InstanceSelector loads,
        List<Instance> lastResort,
        Supplier<NoInstanceException> none)
        implements Balancer {

    private List<Instance> known() {
        try {
            return watch.current();
        } catch (RefusedException | UnreadableException problem) {
            if (lastResort.isEmpty()) {
                throw problem;
            }
            return List.of();
        }
    }

    private Load choose() {
        List<Instance> known = known();
        List<Instance> some = known.isEmpty() ? lastResort : known;
        if (some.isEmpty()) {
            throw none.get();
        }
        return loads.choose(some);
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
            if (failure != null && Failures.unwrapped(failure) instanceof ConnectException) {
                pick.unreachable();
            }
            pick.close();
        });
        return result;
    }

    @Override
    public Balancer orElse(Instance... others) {
        return new ClientBalancer(watch, loads, List.of(others), none);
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
