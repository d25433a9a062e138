package dev.praetor.server.route;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds RPC methods by name. {@link Services} accepts no method that is missing here. */
public final class AllMethods {

    private static final Map<String, Method<?, ?>> BY_NAME = Stream.of(
                    Methods.ALL,
                    AclMethods.ALL,
                    ConfigMethods.ALL,
                    FederationMethods.ALL,
                    IntentionMethods.ALL,
                    PraetorMethods.ALL,
                    QueryMethods.ALL)
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(Method::name, method -> method));

    private AllMethods() {}

    /** Returns the method with a name such as {@code KVS.Apply}, or null if there is none. */
    public static @Nullable Method<?, ?> find(String name) {
        return BY_NAME.get(name);
    }

    public static List<Method<?, ?>> list() {
        return List.copyOf(BY_NAME.values());
    }
}
