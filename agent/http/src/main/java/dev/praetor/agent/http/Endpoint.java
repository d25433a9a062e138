package dev.praetor.agent.http;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of one method and path of the HTTP API. The OpenAPI description and the endpoint reference are
 * generated from these.
 *
 * <p>Query parameters are separated by spaces. Each is a {@code flag}, {@code name=PLACEHOLDER} or {@code name=a|b},
 * followed by {@code ...} if it may be repeated. {@code N} and {@code INDEX} are integers, and {@code BOOL} is a boolean.
 *
 * @param path a template such as <code>/v1/kv/{key}</code>, which receives every path with the prefix before the brace
 * @param results the alternative JSON responses
 * @param mediaTypes the types of responses other than JSON
 * @param statuses the statuses besides 200 that carry a result
 */
public record Endpoint(
        String method,
        String path,
        String summary,
        List<String> requiredQuery,
        List<String> query,
        @Nullable Class<?> body,
        boolean isBodyRequired,
        List<Result> results,
        List<String> mediaTypes,
        List<Integer> statuses) {
    public static final String DATACENTER = "dc=NAME";
    public static final String READ = DATACENTER + " stale consistent max_stale=DURATION min-index=INDEX";
    public static final String BLOCKING = READ + " index=INDEX wait=DURATION";
    public static final String FILTER = "filter=EXPRESSION";
    public static final String AT = "at=POINT";
    public static final String NODES = "near=NODE node-meta=KEY:VALUE...";
    public static final String PAGED = "limit=N after=CURSOR count";

    /** The shape of a JSON response. */
    public sealed interface Result {
        record Value(Class<?> type) implements Result {}

        record MapOf(Class<?> type) implements Result {}

        record Field(String name, Class<?> type) implements Result {}
    }

    /** Declares an endpoint. {@link #onWorker}, {@link #bodyLimit} and {@link #streamsBody} apply to the whole path. */
    public static final class Builder {
        private final Routes routes;
        private final String method;
        private final String path;
        private final String summary;
        private final List<Result> results = new ArrayList<>();
        private List<String> requiredQuery = List.of();
        private List<String> query = List.of();
        private List<String> mediaTypes = List.of();
        private List<Integer> statuses = List.of();
        private @Nullable Class<?> body;
        private boolean isBodyRequired;
        private long bodyLimit = Route.NO_LIMIT;
        private boolean streamsBody;
        private boolean onWorker;
        private @Nullable String suffix;

        Builder(Routes routes, String method, String path, String summary) {
            this.routes = routes;
            this.method = method;
            this.path = path;
            this.summary = summary;
        }

        public Builder requiredQuery(String... parameters) {
            requiredQuery = List.of(parameters);
            return this;
        }

        public Builder query(String... parameters) {
            query = List.of(parameters);
            return this;
        }

        /** Declares a JSON body, or a raw one with {@code byte[]}. */
        public Builder body(Class<?> type) {
            body = type;
            isBodyRequired = true;
            return this;
        }

        public Builder optionalBody(Class<?> type) {
            body = type;
            return this;
        }

        /** Adds alternative responses. An array type stands for a list, and {@code Void} for null. */
        public Builder returns(Class<?>... types) {
            for (Class<?> type : types) {
                results.add(new Result.Value(type));
            }
            return this;
        }

        public Builder returnsMapOf(Class<?> type) {
            results.add(new Result.MapOf(type));
            return this;
        }

        /** Adds a response that is an object with a single field. */
        public Builder returnsField(String name, Class<?> type) {
            results.add(new Result.Field(name, type));
            return this;
        }

        public Builder produces(String... types) {
            mediaTypes = List.of(types);
            return this;
        }

        public Builder alsoWithStatus(Integer... codes) {
            statuses = List.of(codes);
            return this;
        }

        /** Keeps a handler that builds results of unbounded size off the event loops. */
        public Builder onWorker() {
            onWorker = true;
            return this;
        }

        /**
         * Lets the handler reject oversized bodies itself. As soon as a body is known to exceed the limit, the handler
         * is called with an empty body and must check {@link Request#bodyLength()}.
         */
        public Builder bodyLimit(long bytes) {
            bodyLimit = bytes;
            return this;
        }

        /**
         * Accepts a body of any size. The handler is called after the head is parsed, and must read
         * {@link Request#bodyStream()} on a thread that may block.
         */
        public Builder streamsBody() {
            streamsBody = true;
            return this;
        }

        /**
         * Routes by the suffix after the object's name, such as {@code /execute}. The first endpoint of the object
         * itself must also call this.
         */
        public Builder objectAction() {
            suffix = path.substring(path.lastIndexOf('}') + 1);
            return this;
        }

        /** Registers the endpoint. */
        public Routes handler(Handler handler) {
            int brace = path.indexOf('{');
            String pattern = brace < 0 ? path : path.substring(0, brace);
            routes.add(
                    new Endpoint(
                            method,
                            path,
                            summary,
                            requiredQuery,
                            query,
                            body,
                            isBodyRequired,
                            List.copyOf(results),
                            mediaTypes,
                            statuses),
                    new Route(
                            pattern,
                            List.of(method),
                            handler,
                            bodyLimit,
                            EncodedResponse.Scope.ENDPOINT,
                            streamsBody,
                            onWorker,
                            suffix));
            return routes;
        }
    }
}
