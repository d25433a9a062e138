package dev.praetor.grpc.reflection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.build.Seed;
import dev.praetor.grpc.acl.AclProto;
import dev.praetor.grpc.ca.CaProto;
import dev.praetor.grpc.discovery.DiscoveryProto;
import dev.praetor.grpc.dns.DnsProto;
import dev.praetor.grpc.health.HealthProto;
import dev.praetor.grpc.operator.OperatorProto;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.subscribe.SubscribeProto;
import dev.praetor.grpc.support.Recording;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads our descriptors into Google's library, and uses it as the oracle for every declared message. */
final class DescriptorsTest {

    private static final long SEED = Seed.VALUE;

    private static final List<Service> SERVICES = List.of(
            AclProto.SERVICE,
            CaProto.SERVICE,
            DiscoveryProto.SERVICE,
            DnsProto.SERVICE,
            HealthProto.SERVICE,
            OperatorProto.SERVICE,
            ReflectionProto.V1.service,
            ReflectionProto.V1_ALPHA.service,
            SubscribeProto.SERVICE);

    private static final Descriptors DESCRIPTORS = new Descriptors(SERVICES);

    /** The fields of Consul Enterprise, which are declared but not held. */
    private static final Set<String> UNUSED = Set.of(
            "LoginRequest.namespace",
            "LoginRequest.partition",
            "SubscribeRequest.Namespace",
            "SubscribeRequest.Partition",
            "NamedSubject.Namespace",
            "NamedSubject.Partition",
            "EnterpriseMeta.Namespace",
            "EnterpriseMeta.Partition");

    private final SplittableRandom random = new SplittableRandom(SEED);

    static Stream<Named<MessageType<?>>> messages() {
        return SERVICES.stream()
                .flatMap(service -> service.methods().stream())
                .<MessageType<?>>flatMap(method -> Stream.of(method.request(), method.response()))
                .distinct()
                .map(type -> Named.of(type.name(), type));
    }

    private static FileDescriptor load(byte[] file) throws Exception {
        FileDescriptorProto proto = FileDescriptorProto.parseFrom(file);
        List<FileDescriptor> imports = new ArrayList<>();
        for (String path : proto.getDependencyList()) {
            imports.add(load(DESCRIPTORS.file(path)));
        }
        return FileDescriptor.buildFrom(proto, imports.toArray(FileDescriptor[]::new));
    }

    private static Descriptor load(String packageName, String name) throws Exception {
        return load(DESCRIPTORS.fileContaining(packageName + "." + name)).findMessageTypeByName(name);
    }

    private static Descriptor load(MessageType<?> type) throws Exception {
        return load(type.file().packageName(), type.name());
    }

    @Test
    void describesEveryMethod() throws Exception {
        for (Service service : SERVICES) {
            for (Service.Rpc method : service.methods()) {
                MethodDescriptor described = load(DESCRIPTORS.fileContaining(service.fullName() + "." + method.name()))
                        .findServiceByName(service.name())
                        .findMethodByName(method.name());
                assertThat(described.getInputType().getName())
                        .isEqualTo(method.request().name());
                assertThat(described.getOutputType().getName())
                        .isEqualTo(method.response().name());
                assertThat(described.isClientStreaming()).isEqualTo(method.clientStreaming());
                assertThat(described.isServerStreaming()).isEqualTo(method.serverStreaming());
            }
        }
    }

    @Test
    void wellKnownTypesMatchGooglesDefinitions() throws Exception {
        for (Descriptor expected : List.of(
                Struct.getDescriptor(),
                Value.getDescriptor(),
                com.google.protobuf.Duration.getDescriptor(),
                com.google.protobuf.Timestamp.getDescriptor())) {
            // JSON names are optional, because they follow from the field names.
            assertThat(load("google.protobuf", expected.getName()).toProto())
                    .hasToString(expected.toProto().toString().replaceAll(" *json_name: .*\n", ""));
        }
    }

    @ParameterizedTest
    @MethodSource("messages")
    void randomMessagesSurviveDecodingAndEncoding(MessageType<?> type) throws Exception {
        Descriptor descriptor = load(type);
        for (int round = 0; round < 40; round++) {
            byte[] original = message(descriptor, 0).toByteArray();
            assertThat(reencode(type, original))
                    .as("seed %s, round %s", SEED, round)
                    .isEqualTo(original);
        }
    }

    @ParameterizedTest
    @MethodSource("messages")
    void corruptMessagesDecodeOrThrowBadMessage(MessageType<?> type) throws Exception {
        Descriptor descriptor = load(type);
        int rejected = 0;
        byte[] valid = {};
        for (int round = 0; round < 1000; round++) {
            valid = round % 50 == 0 ? message(descriptor, 0).toByteArray() : valid;
            byte[] corrupt =
                    Arrays.copyOf(valid, random.nextBoolean() ? valid.length : random.nextInt(valid.length + 8));
            for (int count = random.nextInt(4); count > 0 && corrupt.length > 0; count--) {
                corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt();
            }
            try {
                // Whatever decodes must encode to a valid message with only declared fields.
                assertThat(DynamicMessage.parseFrom(descriptor, reencode(type, corrupt))
                                .getUnknownFields()
                                .asMap())
                        .isEmpty();
            } catch (BadMessageException expected) {
                rejected++;
            } catch (RuntimeException bug) {
                throw new AssertionError("seed " + SEED + ", round " + round, bug);
            }
        }
        assertThat(rejected).isBetween(1, 999);
    }

    /** The recordings show each message with the field names of Consul's own definitions. */
    @ParameterizedTest
    @ValueSource(strings = {"subscribe-first", "subscribe-connect", "subscribe-txn-batch", "raw-old-key-field"})
    void fieldNamesAndNumbersMatchConsul(String recording) throws Exception {
        Service.Rpc method = SubscribeProto.SERVICE.methods().getFirst();
        Descriptor request = load(method.request());
        Descriptor response = load(method.response());
        for (Recording.Message message : Recording.read(recording).messages()) {
            if (!message.end()) {
                assertSameFields(
                        DynamicMessage.parseFrom(message.fromClient() ? request : response, message.bytes()),
                        message.body());
            }
        }
    }

    private static void assertSameFields(DynamicMessage message, Map<?, ?> recorded) {
        assertThat(message.getUnknownFields().asMap()).isEmpty();
        assertThat(message.getAllFields().keySet())
                .<Object>map(FieldDescriptor::getName)
                .containsExactlyInAnyOrderElementsOf(recorded.keySet());
        message.getAllFields().forEach((field, value) -> {
            if (field.getType() != FieldDescriptor.Type.MESSAGE
                    || field.isMapField()
                    || field.getMessageType().getFullName().startsWith("google.")) {
                return;
            }
            List<?> actual = field.isRepeated() ? (List<?>) value : List.of(value);
            Object shown = recorded.get(field.getName());
            List<?> expected = field.isRepeated() ? (List<?>) shown : List.of(shown);
            for (int index = 0; index < actual.size(); index++) {
                assertSameFields((DynamicMessage) actual.get(index), (Map<?, ?>) expected.get(index));
            }
        });
    }

    private static <T> byte[] reencode(MessageType<T> type, byte[] message) {
        return type.encode(type.decode(message));
    }

    /** Returns a random message. As in Consul's messages, nested messages outside a oneof are always present. */
    private DynamicMessage message(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (UNUSED.contains(type.getName() + "." + field.getName()) || field.getContainingOneof() != null) {
                continue;
            }
            if (type.getName().equals("NodeService") && field.getName().equals("Ports")) {
                // These are also written in an older layout; see ServicePortProtoTest.
                continue;
            }
            if (field.isRepeated()) {
                for (int count = random.nextInt(depth > 8 ? 1 : 3); count > 0; count--) {
                    message.addRepeatedField(
                            field, field.isMapField() ? entry(field, count, depth) : value(field, depth));
                }
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE || random.nextInt(4) > 0) {
                message.setField(field, value(field, depth));
            }
        }

        type.getOneofs().forEach(oneof -> {
            FieldDescriptor field = oneof.getField(random.nextInt(oneof.getFieldCount()));
            message.setField(field, value(field, depth));
        });
        return message.build();
    }

    private DynamicMessage entry(FieldDescriptor map, int number, int depth) {
        Descriptor type = map.getMessageType();
        FieldDescriptor value = type.findFieldByName("value");
        return DynamicMessage.newBuilder(type)
                .setField(type.findFieldByName("key"), "key" + number)
                .setField(value, value(value, depth))
                .build();
    }

    private Object value(FieldDescriptor field, int depth) {
        boolean nanos = field.getName().equals("nanos");
        return switch (field.getType()) {
            case STRING -> "aä".repeat(random.nextInt(1 << random.nextInt(7))) + random.nextInt(100);
            case BYTES -> ByteString.copyFromUtf8("b".repeat(random.nextInt(200)));
            case BOOL -> random.nextBoolean();
            case INT32 -> nanos ? random.nextInt(1_000_000_000) : random.nextInt() >> random.nextInt(32);
            case UINT32 -> random.nextInt(Integer.MAX_VALUE);
            case INT64 -> random.nextLong(1L << 40);
            case UINT64 -> random.nextLong() >>> random.nextInt(64);
            case DOUBLE -> random.nextInt(-100, 100) / 4.0;
            case ENUM ->
                field.getEnumType()
                        .getValues()
                        .get(random.nextInt(field.getEnumType().getValues().size()));
            case MESSAGE -> message(field.getMessageType(), depth + 1);
            default -> throw new AssertionError("no generator for " + field.getType());
        };
    }
}
