package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.server.route.CallObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The metrics of a server's RPCs (metrics.md section 2). Endpoint metrics such as {@code kvs.apply} count on the server
 * that runs the endpoint, so their sum over a cluster counts each request once. {@code rpc.server.call} counts on every
 * server that a request passes. Thread-safe; the map does not change after construction.
 */
public final class CallTelemetry implements CallObserver {

    private final Metrics metrics;
    private final String datacenter;
    private final BooleanSupplier leading;
    private final BooleanSupplier timesEveryCall;
    private final Sample reads;
    private final Sample crossDatacenter;
    private final CatalogTelemetry catalog;
    private final Map<String, Sample> timers = new HashMap<>();

    public CallTelemetry(Metrics metrics, String datacenter, BooleanSupplier leading) {
        this.metrics = metrics;
        this.datacenter = datacenter;
        this.leading = leading;
        timesEveryCall = metrics.optIn("rpc.server.call");
        reads = metrics.counter("rpc.query");
        crossDatacenter = metrics.counter("rpc.cross-dc");
        catalog = new CatalogTelemetry(metrics);
        for (Method<?, ?> method : AllMethods.list()) {
            String timer = method.metrics().timer();
            if (timer != null) {
                timers.put(method.name(), metrics.sample(timer));
            }
        }
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> receive(Method<Q, R> method, Q request, Supplier<Reply<RpcResponse<R>>> call) {
        if (!timesEveryCall.getAsBoolean()) {
            return call.get();
        }
        long start = System.nanoTime();
        return observe(call, outcome -> {
            double millis = (System.nanoTime() - start) / 1e6;
            // The caller chooses the target datacenter, so the number of series needs a limit.
            metrics.named().add(millis, "rpc.server.call", labels(method, request, outcome instanceof Outcome.Failure));
        });
    }

    private <Q> Label[] labels(Method<Q, ?> method, Q request, boolean failed) {
        QueryOptions options = method.routing().optionsOf(request);
        List<Label> labels = new ArrayList<>(List.of(
                new Label("method", method.name()),
                new Label("errored", Boolean.toString(failed)),
                new Label("request_type", options != null ? "read" : requestType(method, request)),
                new Label("rpc_type", "net/rpc"),
                new Label("leader", Boolean.toString(leading.getAsBoolean()))));
        if (options != null) {
            labels.add(new Label("allow_stale", Boolean.toString(options.allowStale())));
            labels.add(new Label("blocking", Boolean.toString(options.minQueryIndex() != 0)));
        }
        String named = method.routing().datacenter().apply(request);
        String target = named.isEmpty() ? datacenter : named;
        labels.add(new Label("target_datacenter", target));
        labels.add(new Label("locality", target.equals(datacenter) ? "local" : "forwarded"));
        return labels.toArray(Label[]::new);
    }

    private static String requestType(Method<?, ?> method, Object request) {
        if (request instanceof AddressedRead) {
            return "read";
        }
        return switch (method.rateClass()) {
            case READ -> "read";
            case WRITE -> "write";
            case EXEMPT -> request instanceof AddressedWrite ? "write" : "unreported";
        };
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> serve(Method<Q, R> method, Q request, Supplier<Reply<RpcResponse<R>>> call) {
        if (method.routing().options() != null) {
            reads.increment();
        }
        Sample timer = method.metrics().timer() == null ? null : timers.get(method.name());
        if (timer != null) {
            return timed(timer, call);
        }
        String prefix = method.metrics().serviceQueries();
        if (prefix == null || !(request instanceof ServiceSpecificRequest query)) {
            return call.get();
        }
        return call.get().peek(outcome -> {
            if (outcome instanceof Outcome.Success<RpcResponse<R>>(RpcResponse<R> response)) {
                catalog.count(prefix, query, response.value());
            }
        });
    }

    private static <T> Reply<T> timed(Sample timer, Supplier<Reply<T>> call) {
        long start = System.nanoTime();
        return observe(call, outcome -> {
            if (!(outcome instanceof Outcome.Failure<T>(Throwable cause) && LeaderHold.isRetried(cause))) {
                timer.addSince(start);
            }
        });
    }

    /** An exception stays an exception, because routing handles it differently from a failed reply. */
    private static <T> Reply<T> observe(Supplier<Reply<T>> call, Consumer<Outcome<T>> observer) {
        try {
            return call.get().peek(observer);
        } catch (RuntimeException failure) {
            observer.accept(new Outcome.Failure<>(failure));
            throw failure;
        }
    }

    @Override
    public void leftDatacenter() {
        crossDatacenter.increment();
    }
}
