package dev.praetor.grpc;

import dev.praetor.grpc.Status.Code;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The gRPC methods served on a port. Immutable. */
public final class Methods {

    private final Map<String, Map<String, Method>> services;
    private final Map<String, BidiStreamHandler> dialogues;
    private final Map<String, Status> refused;

    private Methods(Builder builder) {
        this.services = builder.services;
        this.dialogues = builder.dialogues;
        this.refused = builder.refused;
    }

    /** Not thread-safe. */
    public static final class Builder {

        private final Map<String, Map<String, Method>> services = new TreeMap<>();
        private final Map<String, BidiStreamHandler> dialogues = new HashMap<>();
        private final Map<String, Status> refused = new HashMap<>();

        /** Adds a method by its full name, {@code package.Service/Method}. */
        public Builder add(String name, Method method) {
            int slash = name.indexOf('/');
            services.computeIfAbsent(name.substring(0, slash), service -> new HashMap<>())
                    .put(name.substring(slash + 1), method);
            return this;
        }

        /** Adds a bidirectional streaming method. */
        public Builder add(String name, BidiStreamHandler dialogue) {
            dialogues.put(name, dialogue);
            return add(name, (_, responder) -> responder.end(Status.OK));
        }

        /** Returns the names of the services added so far. */
        public List<String> services() {
            return List.copyOf(services.keySet());
        }

        /** Returns the names of the added services and the given ones, sorted. */
        public List<String> servicesWith(List<String> more) {
            return Stream.concat(services.keySet().stream(), more.stream())
                    .sorted()
                    .toList();
        }

        /** Adds a known but disabled service. All of its methods fail with the given status. */
        public Builder refuse(String service, Status status) {
            refused.put(service, status);
            return this;
        }

        public Methods build() {
            return new Methods(this);
        }
    }

    /**
     * Returns Consul's error for a path that is not served, or {@code null} if it is served.
     *
     * @param path {@code /package.Service/Method}
     */
    public @Nullable Status refusal(String path) {
        int slash = path.lastIndexOf('/');
        if (slash <= 0 || path.charAt(0) != '/') {
            return new Status(Code.UNIMPLEMENTED, "malformed method name: \"" + path + "\"");
        }
        String service = path.substring(1, slash);
        Status refusal = refused.get(service);
        if (refusal != null) {
            return refusal;
        }
        Map<String, Method> methods = services.get(service);
        if (methods == null) {
            return new Status(Code.UNIMPLEMENTED, "unknown service " + service);
        }
        String name = path.substring(slash + 1);
        return methods.containsKey(name)
                ? null
                : new Status(Code.UNIMPLEMENTED, "unknown method " + name + " for service " + service);
    }

    /** Returns the bidirectional handler for a path, or {@code null} if the method takes a single request. */
    public @Nullable BidiStreamHandler dialogue(String path) {
        return dialogues.get(path.substring(1));
    }

    /** Returns the handler for a path that is served. */
    public Method method(String path) {
        int slash = path.lastIndexOf('/');
        Map<String, Method> methods = services.getOrDefault(path.substring(1, slash), Map.of());
        return Objects.requireNonNull(methods.get(path.substring(slash + 1)), path);
    }
}
