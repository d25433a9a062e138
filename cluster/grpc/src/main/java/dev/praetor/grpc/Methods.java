package dev.praetor.grpc;

import dev.praetor.grpc.Status.Code;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The gRPC methods served on a port. Immutable. */
public final class Methods {

    /** The request size limit of methods that set none. It is enough for requests that hold only names and tokens. */
    public static final int DEFAULT_MAX_REQUEST_BYTES = 32 * 1024;

    /** The request size limit of unknown methods that are intercepted. It is the limit of Consul's server port. */
    static final int MAX_UNKNOWN_REQUEST_BYTES = 4 << 20;

    private final Map<String, Entry> methods;
    private final Set<String> services;
    private final Map<String, Status> disabled;
    private final @Nullable Status rejection;
    private final @Nullable BiFunction<String, Method, Method> interceptor;

    /** A method that is served. */
    public sealed interface Entry {

        /** Returns the size limit of each request message. */
        int maxRequestBytes();
    }

    /** A unary or server-streaming method. */
    public record SingleRequest(Method handler, int maxRequestBytes) implements Entry {}

    /** A bidirectional streaming method. */
    public record BidiStream(BidiStreamHandler handler, int maxRequestBytes) implements Entry {}

    /** Returns methods that end every call with a status. */
    public static Methods rejecting(Status status) {
        return new Methods(new Builder(), status);
    }

    private Methods(Builder builder, @Nullable Status rejection) {
        this.rejection = rejection;
        this.methods = Map.copyOf(builder.methods);
        this.services = Set.copyOf(builder.services);
        this.disabled = Map.copyOf(builder.disabled);
        this.interceptor = null;
    }

    private Methods(Methods base, BiFunction<String, Method, Method> interceptor) {
        this.rejection = base.rejection;
        this.methods = base.methods;
        this.services = base.services;
        this.disabled = base.disabled;
        this.interceptor = interceptor;
    }

    /**
     * Returns methods whose single-request calls go to an interceptor, including calls of unknown methods.
     *
     * @param replacement gets the method's full name and its handler, which for an unknown method reports the error
     */
    public Methods intercept(BiFunction<String, Method, Method> replacement) {
        return new Methods(this, replacement);
    }

    /** Adds methods by their full names, {@code package.Service/Method}. Not thread-safe. */
    public static final class Builder {

        private final Map<String, Entry> methods = new HashMap<>();
        private final Set<String> services = new TreeSet<>();
        private final Map<String, Status> disabled = new HashMap<>();

        public Builder add(String name, Method handler) {
            return add(name, DEFAULT_MAX_REQUEST_BYTES, handler);
        }

        public Builder add(String name, int maxRequestBytes, Method handler) {
            return put(name, new SingleRequest(handler, maxRequestBytes));
        }

        public Builder addBidi(String name, BidiStreamHandler handler) {
            return addBidi(name, DEFAULT_MAX_REQUEST_BYTES, handler);
        }

        public Builder addBidi(String name, int maxRequestBytes, BidiStreamHandler handler) {
            return put(name, new BidiStream(handler, maxRequestBytes));
        }

        private Builder put(String name, Entry entry) {
            services.add(name.substring(0, name.indexOf('/')));
            methods.put(name, entry);
            return this;
        }

        /** Returns the sorted names of the services added so far. */
        public List<String> services() {
            return List.copyOf(services);
        }

        /** Adds a known but disabled service. All of its methods fail with the given status. */
        public Builder disable(String service, Status status) {
            disabled.put(service, status);
            return this;
        }

        public Methods build() {
            return new Methods(this, null);
        }
    }

    /** Returns the full names of all methods. */
    public Set<String> names() {
        return methods.keySet();
    }

    /**
     * Returns the method for a path, or {@code null} if it is not served.
     *
     * @param path {@code /package.Service/Method}
     */
    public @Nullable Entry find(String path) {
        if (!path.startsWith("/")) {
            return null;
        }
        String name = path.substring(1);
        Entry entry = methods.get(name);
        if (interceptor == null || entry instanceof BidiStream) {
            return entry;
        }
        SingleRequest local = entry instanceof SingleRequest known
                ? known
                : new SingleRequest((_, responder) -> responder.end(notFound(path)), MAX_UNKNOWN_REQUEST_BYTES);
        return new SingleRequest(interceptor.apply(name, local.handler()), local.maxRequestBytes());
    }

    /** Returns Consul's error for a path that is not served. */
    public Status notFound(String path) {
        if (rejection != null) {
            return rejection;
        }
        int slash = path.lastIndexOf('/');
        if (slash <= 0 || path.charAt(0) != '/') {
            return new Status(Code.UNIMPLEMENTED, "malformed method name: \"" + path + "\"");
        }
        String service = path.substring(1, slash);
        String message = services.contains(service)
                ? "unknown method " + path.substring(slash + 1) + " for service " + service
                : "unknown service " + service;
        return disabled.getOrDefault(service, new Status(Code.UNIMPLEMENTED, message));
    }
}
