package dev.praetor.grpc.reflection;

import dev.praetor.grpc.proto.EnumType;
import dev.praetor.grpc.proto.Field;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Scalar;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.ValueType;
import dev.praetor.grpc.reflection.DescriptorProtos.EnumDescriptor;
import dev.praetor.grpc.reflection.DescriptorProtos.EnumValueDescriptor;
import dev.praetor.grpc.reflection.DescriptorProtos.FieldDescriptor;
import dev.praetor.grpc.reflection.DescriptorProtos.FileDescriptor;
import dev.praetor.grpc.reflection.DescriptorProtos.MessageDescriptor;
import dev.praetor.grpc.reflection.DescriptorProtos.MessageOptions;
import dev.praetor.grpc.reflection.DescriptorProtos.MethodDescriptor;
import dev.praetor.grpc.reflection.DescriptorProtos.OneofDescriptor;
import dev.praetor.grpc.reflection.DescriptorProtos.ServiceDescriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The file descriptors of services and of all types that they use, derived from the message tables. Immutable. */
final class Descriptors {

    private static final int LABEL_OPTIONAL = 1;
    private static final int LABEL_REPEATED = 3;
    private static final int TYPE_MESSAGE = 11;

    /** The descriptors by path. Their lists change only during construction. */
    private final Map<String, FileDescriptor> files = new LinkedHashMap<>();

    /** The path of the file that defines each full name. */
    private final Map<String, String> symbols = new HashMap<>();

    Descriptors(List<Service> services) {
        services.forEach(this::add);
    }

    /** Returns an encoded {@code FileDescriptorProto}, or {@code null} if there is no such file. */
    byte @Nullable [] file(String path) {
        FileDescriptor file = files.get(path);
        return file == null ? null : DescriptorProtos.FILE_DESCRIPTOR.encode(file);
    }

    /** Returns the file that defines a service, method, type or field, or {@code null} if there is none. */
    byte @Nullable [] fileContaining(String symbol) {
        String path = symbols.get(symbol);
        return path == null ? null : file(path);
    }

    private FileDescriptor descriptorOf(ProtoFile file) {
        return files.computeIfAbsent(
                file.path(),
                path -> new FileDescriptor(
                        path,
                        file.packageName(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        "proto3"));
    }

    /** Records a symbol, and returns whether it is new. */
    private boolean define(ProtoFile file, String name) {
        return symbols.putIfAbsent(file.qualify(name), file.path()) == null;
    }

    private void add(Service service) {
        ProtoFile file = service.file();
        define(file, service.name());
        List<MethodDescriptor> methods = new ArrayList<>();
        for (Service.Rpc method : service.methods()) {
            define(file, service.name() + "." + method.name());
            methods.add(new MethodDescriptor(
                    method.name(),
                    reference(file, method.request()),
                    reference(file, method.response()),
                    method.clientStreaming(),
                    method.serverStreaming()));
        }
        descriptorOf(file).service().add(new ServiceDescriptor(service.name(), methods));
    }

    /** Adds a type that a file uses, and returns the name by which it refers to the type. */
    private String reference(ProtoFile user, ValueType type) {
        return switch (type) {
            case Scalar _ -> "";
            case EnumType enumType -> {
                add(enumType);
                yield importName(user, enumType.file(), enumType.name());
            }
            case MessageType<?> message -> {
                add(message);
                yield importName(user, message.file(), message.name());
            }
        };
    }

    private String importName(ProtoFile user, ProtoFile owner, String name) {
        List<String> imports = descriptorOf(user).dependency();
        if (!owner.equals(user) && !imports.contains(owner.path())) {
            imports.add(owner.path());
        }
        return "." + owner.qualify(name);
    }

    private void add(EnumType type) {
        if (define(type.file(), type.name())) {
            List<EnumValueDescriptor> values = IntStream.range(0, type.values().size())
                    .mapToObj(number -> new EnumValueDescriptor(type.nameOf(number), number))
                    .toList();
            descriptorOf(type.file()).enumType().add(new EnumDescriptor(type.name(), values));
        }
    }

    private void add(MessageType<?> type) {
        ProtoFile file = type.file();
        if (!define(file, type.name())) {
            return;
        }
        List<String> oneofs = type.fields().stream()
                .map(Field::oneof)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        List<FieldDescriptor> fields = new ArrayList<>();
        List<MessageDescriptor> mapEntries = new ArrayList<>();
        for (Field field : type.fields()) {
            define(file, type.name() + "." + field.name());
            if (field.label() == Field.Label.MAP) {
                MessageDescriptor entry = mapEntry(file, field);
                mapEntries.add(entry);
                String entryName = type.name() + "." + entry.name();
                define(file, entryName);
                fields.add(new FieldDescriptor(
                        field.name(),
                        field.number(),
                        LABEL_REPEATED,
                        TYPE_MESSAGE,
                        "." + file.qualify(entryName),
                        null));
            } else {
                fields.add(new FieldDescriptor(
                        field.name(),
                        field.number(),
                        field.label() == Field.Label.REPEATED ? LABEL_REPEATED : LABEL_OPTIONAL,
                        field.type().descriptorType(),
                        reference(file, field.type()),
                        field.oneof().isEmpty() ? null : oneofs.indexOf(field.oneof())));
            }
        }
        List<OneofDescriptor> declarations =
                oneofs.stream().map(OneofDescriptor::new).toList();
        descriptorOf(file)
                .messageType()
                .add(new MessageDescriptor(type.name(), fields, mapEntries, null, declarations));
    }

    /** Describes a map's entries as protoc does: as a nested message that is named after the field. */
    private MessageDescriptor mapEntry(ProtoFile file, Field map) {
        StringBuilder name = new StringBuilder();
        for (String word : map.name().split("_", -1)) {
            name.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
        }
        List<FieldDescriptor> fields = List.of(
                new FieldDescriptor("key", 1, LABEL_OPTIONAL, Scalar.STRING.descriptorType(), "", null),
                new FieldDescriptor(
                        "value", 2, LABEL_OPTIONAL, map.type().descriptorType(), reference(file, map.type()), null));
        return new MessageDescriptor(name + "Entry", fields, List.of(), new MessageOptions(true), List.of());
    }
}
