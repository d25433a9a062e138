package dev.praetor.protocol;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every declared RPC method: the public {@link Method} constants of one class per service. A server does not start
 * unless it implements exactly these methods, so neither a service nor an implementation can be left out.
 */
public final class AllMethods {

    /** Precedes a method's name if the write has a ticket, so that a server that would ignore the ticket rejects it. */
    public static final String TICKETED = "Ticketed.";

    private static final Map<String, Method<?, ?>> BY_NAME = Stream.of(
                    AclMethods.class,
                    AgentlessMethods.class,
                    BackupMethods.class,
                    CandidateMethods.class,
                    CatalogMethods.class,
                    ClusterCaMethods.class,
                    ConfigMethods.class,
                    ConfigReportMethods.class,
                    ConnectCaMethods.class,
                    CoordinateMethods.class,
                    DiscoveryChainMethods.class,
                    EnrollmentMethods.class,
                    FeatureMethods.class,
                    FederationMethods.class,
                    GatewayMethods.class,
                    HealthMethods.class,
                    HeartbeatMethods.class,
                    HistoryMethods.class,
                    IntentionMethods.class,
                    InternalMethods.class,
                    JoinMethods.class,
                    KvMethods.class,
                    MigrationMethods.class,
                    OidcMethods.class,
                    OperatorMethods.class,
                    PeeringMethods.class,
                    PraetorMethods.class,
                    ProbeMethods.class,
                    QueryMethods.class,
                    RecoveryMethods.class,
                    ReplicaMethods.class,
                    RestartMethods.class,
                    SessionMethods.class,
                    SettingsMethods.class,
                    SidecarMethods.class,
                    StatusMethods.class,
                    TxnMethods.class)
            .flatMap(service -> declaredIn(service).stream())
            .collect(Collectors.toUnmodifiableMap(Method::name, method -> method));

    private AllMethods() {}

    /** Returns the method with a name such as {@code KVS.Apply}, or null if there is none. */
    public static @Nullable Method<?, ?> find(String name) {
        return BY_NAME.get(name);
    }

    /** Like {@link #find}, for a name on the wire, which may start with {@link #TICKETED}. */
    public static @Nullable Method<?, ?> findOnWire(String name) {
        if (!name.startsWith(TICKETED)) {
            return find(name);
        }
        Method<?, ?> method = find(name.substring(TICKETED.length()));
        return method != null && method.routing().ticketed() ? method : null;
    }

    public static List<Method<?, ?>> list() {
        return List.copyOf(BY_NAME.values());
    }

    /** Returns the methods that a class such as {@link KvMethods} declares. */
    public static List<Method<?, ?>> declaredIn(Class<?> service) {
        List<Method<?, ?>> methods = new ArrayList<>();
        for (Field field : service.getFields()) {
            if (field.getType() == Method.class) {
                methods.add(valueOf(field));
            }
        }
        return methods;
    }

    private static Method<?, ?> valueOf(Field constant) {
        try {
            return (Method<?, ?>) constant.get(null);
        } catch (IllegalAccessException failure) {
            throw new LinkageError("cannot read " + constant, failure);
        }
    }
}
