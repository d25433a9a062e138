package dev.praetor.spring;

import java.util.List;
import java.util.concurrent.Callable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The reactive variant of {@link PraetorDiscoveryClient}, which shares its watches. Thread-safe. */
final class PraetorReactiveDiscoveryClient implements ReactiveDiscoveryClient {

    private final PraetorDiscoveryClient blocking;

    PraetorReactiveDiscoveryClient(WatchedCatalog catalog) {
        blocking = new PraetorDiscoveryClient(catalog);
    }

    @Override
    public String description() {
        return blocking.description();
    }

    @Override
    public int getOrder() {
        return blocking.getOrder();
    }

    @Override
    public Flux<ServiceInstance> getInstances(String service) {
        return read(() -> blocking.getInstances(service));
    }

    @Override
    public Flux<String> getServices() {
        return read(blocking::getServices);
    }

    /** The first read of a watch waits for the agent, which an event loop must not do. */
    private static <T> Flux<T> read(Callable<List<T>> read) {
        return Mono.fromCallable(read).subscribeOn(Schedulers.boundedElastic()).flatMapIterable(list -> list);
    }

    /** Never fails, like {@link PraetorDiscoveryClient#probe}. */
    @Override
    public Mono<Void> reactiveProbe() {
        return Mono.empty();
    }
}
