package dev.praetor.server.dispatch;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The RPC methods that a server implements, by name. Modules add them while the server starts. Thread-safe. */
public final class Services {

    private final Map<String, Registered<?, ?>> methods = new ConcurrentHashMap<>();

    /**
     * A method and its implementation.
     *
     * @param ticketed builds responses from receipts; null if the method takes no ticket
     */
    public record Registered<Q, R>(
            Method<Q, R> method,
            ServiceMethod<Q, R> service,
            @Nullable TicketedWrite<Q, R> ticketed) {}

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
        throw new RpcException(
                ErrorCode.UNKNOWN_METHOD, (known ? "rpc: can't find method " : "rpc: can't find service ") + name);
    }

    /** Adds a method. Its required permissions are enforced before each call to the implementation. */
    public <Q, R> Services add(Method<Q, R> method, ServiceMethod<Q, R> service) {
        return add(method, () -> {}, service);
    }

    /**
     * Adds a method that is not always available.
     *
     * @param precondition runs before the permission check; throws {@link RpcException} if the method is
     *     unavailable
     */
    public <Q, R> Services add(Method<Q, R> method, Runnable precondition, ServiceMethod<Q, R> service) {
        ServiceMethod<Q, R> enforcing = (request, permissions) -> {
            precondition.run();
            permissions.enforce(method.permissions(), request);
            return service.call(request, permissions);
        };
        TicketedWrite<Q, R> ticketed = service instanceof TicketedWrite<Q, R> write ? write : null;
        if (methods.put(method.name(), new Registered<>(method, enforcing, ticketed)) != null) {
            throw new IllegalArgumentException("method registered twice: " + method.name());
        }
        return this;
    }

    /**
     * Checks that the methods added so far are exactly those in {@link AllMethods}.
     *
     * @throws IllegalStateException if they differ
     */
    public void requireDeclaredMethods() {
        for (String name : methods.keySet()) {
            if (AllMethods.find(name) == null) {
                throw new IllegalStateException("the class that declares " + name + " is missing from AllMethods");
            }
        }
        List<String> missing = AllMethods.list().stream()
                .map(Method::name)
                .filter(name -> !methods.containsKey(name))
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException("declared methods have no implementation: " + missing);
        }
    }
}
