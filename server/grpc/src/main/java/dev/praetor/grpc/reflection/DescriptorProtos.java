package dev.praetor.grpc.reflection;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.INT32;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of {@code google/protobuf/descriptor.proto} that describe our files. */
final class DescriptorProtos {

    private static final ProtoFile FILE = new ProtoFile("google/protobuf/descriptor.proto", "google.protobuf");

    record FileDescriptor(
            String name,
            String packageName,
            List<String> dependency,
            List<MessageDescriptor> messageType,
            List<EnumDescriptor> enumType,
            List<ServiceDescriptor> service,
            String syntax) {}

    record MessageDescriptor(
            String name,
            List<FieldDescriptor> field,
            List<MessageDescriptor> nestedType,
            @Nullable MessageOptions options,
            List<OneofDescriptor> oneofDecl) {}

    record MessageOptions(boolean mapEntry) {}

    record OneofDescriptor(String name) {}

    record FieldDescriptor(
            String name,
            int number,
            int label,
            int type,
            String typeName,
            @Nullable Integer oneofIndex) {}

    record EnumDescriptor(String name, List<EnumValueDescriptor> value) {}

    record EnumValueDescriptor(String name, Integer number) {}

    record ServiceDescriptor(String name, List<MethodDescriptor> method) {}

    record MethodDescriptor(
            String name, String inputType, String outputType, boolean clientStreaming, boolean serverStreaming) {}

    private static final MessageType<MessageOptions> MESSAGE_OPTIONS =
            FILE.message("MessageOptions", MessageOptions.class, fields -> fields.field(7, "map_entry", BOOL));

    private static final MessageType<OneofDescriptor> ONEOF =
            FILE.message("OneofDescriptorProto", OneofDescriptor.class, fields -> fields.field(1, "name", STRING));

    private static final MessageType<FieldDescriptor> FIELD =
            FILE.message("FieldDescriptorProto", FieldDescriptor.class, fields -> {
                fields.field(1, "name", STRING);
                fields.field(3, "number", INT32);
                fields.field(4, "label", INT32);
                fields.field(5, "type", INT32);
                fields.field(6, "type_name", STRING);
                fields.field(9, "oneof_index", INT32).nullable();
            });

    private static final MessageType<MessageDescriptor> MESSAGE =
            FILE.message("DescriptorProto", MessageDescriptor.class, fields -> {
                fields.field(1, "name", STRING);
                fields.repeated(2, "field", FIELD);
                fields.repeated(3, "nested_type", DescriptorProtos.MESSAGE);
                fields.field(7, "options", MESSAGE_OPTIONS).nullable();
                fields.repeated(8, "oneof_decl", ONEOF);
            });

    private static final MessageType<EnumValueDescriptor> ENUM_VALUE =
            FILE.message("EnumValueDescriptorProto", EnumValueDescriptor.class, fields -> {
                fields.field(1, "name", STRING);
                fields.field(2, "number", INT32).nullable();
            });

    private static final MessageType<EnumDescriptor> ENUM =
            FILE.message("EnumDescriptorProto", EnumDescriptor.class, fields -> {
                fields.field(1, "name", STRING);
                fields.repeated(2, "value", ENUM_VALUE);
            });

    private static final MessageType<MethodDescriptor> METHOD =
            FILE.message("MethodDescriptorProto", MethodDescriptor.class, fields -> {
                fields.field(1, "name", STRING);
                fields.field(2, "input_type", STRING);
                fields.field(3, "output_type", STRING);
                fields.field(5, "client_streaming", BOOL);
                fields.field(6, "server_streaming", BOOL);
            });

    private static final MessageType<ServiceDescriptor> SERVICE =
            FILE.message("ServiceDescriptorProto", ServiceDescriptor.class, fields -> {
                fields.field(1, "name", STRING);
                fields.repeated(2, "method", METHOD);
            });

    static final MessageType<FileDescriptor> FILE_DESCRIPTOR =
            FILE.message("FileDescriptorProto", FileDescriptor.class, fields -> {
                fields.field(1, "name", STRING);
                fields.field(2, "package", STRING).heldIn("packageName");
                fields.repeated(3, "dependency", STRING);
                fields.repeated(4, "message_type", MESSAGE);
                fields.repeated(5, "enum_type", ENUM);
                fields.repeated(6, "service", SERVICE);
                fields.field(12, "syntax", STRING);
            });

    private DescriptorProtos() {}
}
