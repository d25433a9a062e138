package dev.praetor.grpc.reflection;

import dev.praetor.grpc.proto.MessageWriter;
import java.util.List;

/**
 * A {@code .proto} file as served by reflection ({@code google.protobuf.FileDescriptorProto}). Immutable.
 *
 * @param name the file's path, which only needs to be unique
 * @param packageName the package of all its definitions
 */
record ProtoFile(
        String name, String packageName, List<Message> messages, List<Choice> choices, List<Service> services) {

    /** The field types in use, with their descriptor numbers. */
    enum Kind {
        NUMBER(5),
        FLAG(8),
        TEXT(9),
        MESSAGE(11),
        BYTES(12),
        CHOICE(14);

        private final int number;

        Kind(int number) {
            this.number = number;
        }
    }

    /**
     * A field of a message.
     *
     * @param of the name of its message or enum type; empty for scalars
     */
    record Field(String name, int number, Kind kind, String of, boolean repeated) {}

    /**
     * A message type.
     *
     * @param map the name of its {@code map<string, string>} field, or empty if it has none; such a field is described
     *     as a repeated nested entry type
     */
    record Message(String name, String map, List<Field> fields) {}

    /** An enum whose values are numbered from 0. */
    record Choice(String name, List<String> values) {}

    record Service(String name, List<Rpc> methods) {}

    /** A method, whose request and response can each be a stream. */
    record Rpc(String name, String request, boolean streamIn, String response, boolean streamOut) {}

    private static final int LABEL_OPTIONAL = 1;
    private static final int LABEL_REPEATED = 3;

    /** Returns the encoded file descriptor. */
    byte[] bytes() {
        return new MessageWriter()
                .text(1, name)
                .text(2, packageName)
                .messages(4, messages, this::message)
                .messages(
                        5,
                        choices,
                        (out, choice) -> out.text(1, choice.name())
                                .messages(
                                        2,
                                        choice.values(),
                                        (each, value) -> each.text(1, value)
                                                .oneOf(2, choice.values().indexOf(value))))
                .messages(
                        6,
                        services,
                        (out, service) -> out.text(1, service.name()).messages(2, service.methods(), this::method))
                .text(12, "proto3")
                .toByteArray();
    }

    private void message(MessageWriter out, Message message) {
        out.text(1, message.name()).messages(2, message.fields(), this::field);
        if (!message.map().isEmpty()) {
            List<Field> entry =
                    List.of(new Field("key", 1, Kind.TEXT, "", false), new Field("value", 2, Kind.TEXT, "", false));
            out.message(
                    3,
                    entryOf(message.map()),
                    (nested, type) -> nested.text(1, type)
                            .messages(2, entry, this::field)
                            .message(7, true, (options, yes) -> options.flag(7, yes)));
        }
    }

    /** Returns the name that protoc gives to a map's entry type. */
    static String entryOf(String map) {
        return Character.toUpperCase(map.charAt(0)) + map.substring(1) + "Entry";
    }

    private void field(MessageWriter out, Field field) {
        out.text(1, field.name())
                .number(3, field.number())
                .number(4, field.repeated() ? LABEL_REPEATED : LABEL_OPTIONAL)
                .number(5, field.kind().number)
                .text(6, field.of().isEmpty() ? "" : full(field.of()));
    }

    private void method(MessageWriter out, Rpc method) {
        out.text(1, method.name())
                .text(2, full(method.request()))
                .text(3, full(method.response()))
                .flag(5, method.streamIn())
                .flag(6, method.streamOut());
    }

    /** Returns the fully qualified name of a type. */
    private String full(String type) {
        return "." + packageName + "." + type;
    }

    /** Returns whether the symbol is a service, method, message or enum in this file. */
    boolean defines(String symbol) {
        if (!symbol.startsWith(packageName + ".")) {
            return false;
        }
        String local = symbol.substring(packageName.length() + 1);
        return messages.stream().anyMatch(each -> isOf(local, each.name()))
                || choices.stream().anyMatch(each -> local.equals(each.name()))
                || services.stream()
                        .anyMatch(each -> local.equals(each.name())
                                || each.methods().stream()
                                        .anyMatch(method -> local.equals(each.name() + "." + method.name())));
    }

    private static boolean isOf(String symbol, String message) {
        return symbol.equals(message) || symbol.startsWith(message + ".");
    }
}
