package dev.praetor.agent.watch;

import dev.praetor.agent.http.InternalCalls;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Queries this agent in process, bypassing its HTTP port. Thread-safe. */
final class LocalSource implements WatchSource {

    private final InternalCalls calls;
    private final Supplier<String> defaultToken;

    /**
     * @param defaultToken for plans without a token; may be empty
     */
    LocalSource(InternalCalls calls, Supplier<String> defaultToken) {
        this.calls = calls;
        this.defaultToken = defaultToken;
    }

    @Override
    public WatchResponse call(WatchPlan plan, String last) throws InterruptedException {
        WatchQuery request = plan.request();
        List<InternalCalls.Parameter> parameters = new ArrayList<>();
        request.parameters().forEach(each -> parameters.add(new InternalCalls.Parameter(each.name(), each.value())));
        if (!plan.datacenter().isEmpty()) {
            parameters.add(new InternalCalls.Parameter("dc", plan.datacenter()));
        }
        if (!last.isEmpty()) {
            parameters.add(new InternalCalls.Parameter(request.waitsForHash() ? "hash" : "index", last));
        }
        String token = plan.token().isEmpty() ? defaultToken.get() : plan.token();
        Reply<Response> reply = calls.get(request.path(), parameters, token);

        return switch (reply.awaitOutcome()) {
            case Outcome.Success<Response> success -> response(success.value());
            case Outcome.Failure<Response> failure -> throw new IllegalStateException(failure.cause());
        };
    }

    private static WatchResponse response(Response response) {
        return new WatchResponse(
                response.status(),
                header(response, "X-Consul-Index"),
                header(response, "X-Consul-ContentHash"),
                response.body().bytes());
    }

    private static String header(Response response, String name) {
        return response.headers().stream()
                .filter(header -> header.name().equalsIgnoreCase(name))
                .map(Response.Header::value)
                .findFirst()
                .orElse("");
    }
}
