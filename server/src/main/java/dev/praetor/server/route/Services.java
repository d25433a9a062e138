package dev.praetor.server.route;

import java.util.HashMap;
import java.util.Map;

/** The RPC methods that a server implements, by name. Immutable once built. */
public final class Services {

    private final Map<String, Registered<?, ?>> methods;

    private Services(Map<String, Registered<?, ?>> methods) {
        this.methods = Map.copyOf(methods);
    }

    /** A method and its implementation. */
    public record Registered<Q, R>(Method<Q, R> method, ServiceMethod<Q, R> service) {}

    /**
     * Returns the implementation of a method.
     *
     * @throws RpcException with the RPC framework's message if there is none (wire-rpc.md section 3)
     */
    @SuppressWarnings("unchecked") // A name is registered only with its own method, so the types match.
    public <Q, R> Registered<Q, R> find(Method<Q, R> method) {
        return (Registered<Q, R>) find(method.name());
    }

    /** Like {@link #find(Method)}, for a name received over the wire. */
    public Registered<?, ?> find(String name) {
        Registered<?, ?> registered = methods.get(name);
        if (registered != null) {
            return registered;
        }
        int dot = name.lastIndexOf('.');
        if (dot < 0) {
            throw new RpcException("rpc: service/method request ill-formed: " + name);
        }
        String service = name.substring(0, dot + 1);
        boolean known = methods.keySet().stream().anyMatch(each -> each.startsWith(service));
        throw new RpcException((known ? "rpc: can't find method " : "rpc: can't find service ") + name);
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Collects the methods of a server. Owned by the thread that wires it. */
    public static final class Builder {

        private final Map<String, Registered<?, ?>> methods = new HashMap<>();

        private Builder() {}

        public <Q, R> Builder add(Method<Q, R> method, ServiceMethod<Q, R> service) {
            if (AllMethods.find(method.name()) == null) {
                throw new IllegalArgumentException(
                        "method is missing in AllMethods, so it would escape rate limits: " + method.name());
            }
            if (methods.put(method.name(), new Registered<>(method, service)) != null) {
                throw new IllegalArgumentException("method registered twice: " + method.name());
            }
            return this;
        }

        public Services build() {
            return new Services(methods);
        }
    }
}
