package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.definition.ServiceDefinitionCodec;
import dev.praetor.agent.http.handler.agent.AgentService;
import dev.praetor.agent.local.Conversions;
import dev.praetor.agent.watch.WatchFormat;
import dev.praetor.base.json.JsonTree;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeCodec;
import dev.praetor.grpc.catalog.CatalogProto;
import dev.praetor.grpc.catalog.PlainInstanceProto;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.state.catalog.CatalogEquality;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Changes each field of a service in turn, including nested fields, and checks that every hand-written mapping notices.
 * A mapping that omits a new field still compiles. Each test names the fields that its mapping leaves out on purpose.
 * The mappings are private to several modules, so they are called through reflection.
 */
final class ServiceFieldsTest {

    /** Only the agent that builds a proxy's configuration sets these. A nested sidecar becomes a service of its own. */
    private static final String INTERNAL = "proxy.mutualTlsMode proxy.upstreams.ingressHosts connect.sidecarService";

    /** Consul's Go client has no such fields. */
    private static final String NOT_IN_CLIENT = INTERNAL + " locallyRegisteredAsSidecar connect.peerMeta";

    /** A local service has neither a peer nor indexes, and Consul's agent does not report an upstream's origin. */
    private static final String NOT_IN_AGENT_API =
            NOT_IN_CLIENT + " peerName raftIndex proxy.upstreams.centrallyConfigured";

    private static final String AGENT_SERVICES = "agent.http.handler.agent.AgentServices";

    @Test
    void registration() {
        // The agent stores the token separately.
        assertOmits(
                "token",
                ServiceDefinition.class,
                (a, b) -> Conversions.service(a).equals(Conversions.service(b)));
    }

    @Test
    void transaction() {
        // Consul accepts and ignores the same fields.
        assertOmits(
                "socketPath createIndex contentHash connect peerName namespace partition datacenter locality"
                        + " proxy.mode proxy.envoyExtensions proxy.config proxy.upstreams proxy.expose proxy.accessLogs",
                load("model.txn.body.ServiceBody"),
                (a, b) -> call(a, "toNodeService").equals(call(b, "toNodeService")));
    }

    @Test
    void catalogWrite() {
        // As in Consul, a change in locality alone is not written.
        assertOmits("locality raftIndex", NodeService.class, CatalogEquality::same);
    }

    @Test
    void antiEntropy() {
        // Apart from locality, which the catalog ignores, a registration cannot set these.
        assertOmits(
                "locality raftIndex peerName locallyRegisteredAsSidecar connect.sidecarService connect.peerMeta",
                NodeService.class,
                (a, b) -> (Boolean) call(load("agent.sync.CatalogComparison"), "service", a, b));
    }

    @Test
    void catalogResponse() {
        assertOmits(
                "locallyRegisteredAsSidecar",
                service -> call(load("state.catalog.Instances"), "flatten", instance(service)));
    }

    @Test
    void agentResponse() {
        assertOmits(NOT_IN_AGENT_API, service -> call(load(AGENT_SERVICES), "of", service, "dc1"));
    }

    @Test
    void contentHash() {
        // The hash equals Consul's, which does not cover the locality.
        assertOmits(
                NOT_IN_AGENT_API + " locality",
                service -> ((AgentService) call(load(AGENT_SERVICES), "hashed", service, "dc1")).contentHash());
    }

    @Test
    void watchOutput() {
        assertOmits(NOT_IN_CLIENT, service -> {
            Object response = JsonTree.parse(JsonWriter.encode(instance(service), CheckServiceNodeCodec.INSTANCE));
            return call(WatchFormat.SERVICE, "render", Collections.singletonList(response));
        });
    }

    @Test
    void healthStream() {
        assertOmits(
                INTERNAL,
                service -> CatalogProto.CHECK_SERVICE_NODE.decode(
                        CatalogProto.CHECK_SERVICE_NODE.encode(instance(service))));
    }

    @Test
    void exportToAPeer() {
        // A peer sees only ordinary instances, without their mesh settings.
        assertOmits(
                "kind proxy connect locallyRegisteredAsSidecar peerName raftIndex",
                service ->
                        CatalogProto.CHECK_SERVICE_NODE.decode(PlainInstanceProto.INSTANCE.encode(instance(service))));
    }

    private static void assertOmits(String omitted, Function<NodeService, Object> mapping) {
        assertOmits(omitted, NodeService.class, (a, b) -> Objects.deepEquals(mapping.apply(a), mapping.apply(b)));
    }

    /** Takes space-separated paths, each of which includes the fields below it. */
    private static <T> void assertOmits(String omitted, Class<T> type, BiPredicate<T, T> same) {
        Sample unchanged = new Sample("");
        T original = unchanged.create(type);
        List<String> expected = new ArrayList<>();
        for (String path : omitted.split(" ", -1)) {
            List<String> below = unchanged.fields.stream()
                    .filter(field -> (field + ".").startsWith(path + "."))
                    .toList();
            assertThat(below).as("fields below %s", path).isNotEmpty();
            expected.addAll(below);
        }

        assertThat(unchanged.fields.stream().filter(field -> same.test(original, new Sample(field).create(type))))
                .as("fields whose change is lost")
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private static CheckServiceNode instance(NodeService service) {
        return new CheckServiceNode(new NodeBuilder().node("web-1").build(), service, List.of());
    }

    private static Class<?> load(String name) {
        return ReflectionSupport.tryToLoadClass("dev.praetor." + name).getOrThrow(IllegalStateException::new);
    }

    /** Calls a method of an object, or a static method of a class. */
    private static Object call(Object target, String name, Object... arguments) {
        Class<?> type = target instanceof Class<?> owner ? owner : target.getClass();
        Method method = Stream.of(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(() -> new AssertionError(type + " has no method " + name));
        return ReflectionSupport.invokeMethod(method, target, arguments);
    }

    /** Builds a record with every field set, and with another value in the field at one path. */
    private static final class Sample {
        private final List<String> fields = new ArrayList<>();
        private final String changed;

        Sample(String changed) {
            this.changed = changed;
        }

        <T> T create(Class<T> type) {
            return type.cast(record(type, ""));
        }

        private Object record(Class<?> type, String prefix) {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return constructor.newInstance(components.stream()
                        .map(component -> value(component.getGenericType(), prefix + component.getName()))
                        .toArray());
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("cannot create " + type, e);
            }
        }

        private Object value(Type type, String path) {
            return switch (type) {
                case ParameterizedType list
                when list.getRawType().equals(List.class) -> List.of(value(list.getActualTypeArguments()[0], path));
                case ParameterizedType map -> Map.of("key", value(map.getActualTypeArguments()[1], path));
                // Checks and a nested sidecar are registered separately.
                case Class<?> check when check == CheckType.class -> CheckTypeCodec.ZERO;
                case Class<?> sidecar when sidecar == ServiceDefinition.class -> ServiceDefinitionCodec.ZERO;
                case Class<?> nested when nested.isRecord() -> record(nested, path + ".");
                default -> scalar(type, path);
            };
        }

        private Object scalar(Type type, String path) {
            fields.add(path);
            boolean usual = !path.equals(changed);
            if (path.equals("kind")) {
                // Both kinds have a proxy configuration.
                return usual ? "connect-proxy" : "mesh-gateway";
            }
            return switch (type.getTypeName()) {
                case "boolean" -> usual;
                case "int", "long" -> usual ? 2 : 3;
                case "java.lang.String", "java.lang.Object" -> usual ? "usual" : "changed";
                default -> throw new AssertionError("add two values of " + type + " for " + path);
            };
        }
    }
}
