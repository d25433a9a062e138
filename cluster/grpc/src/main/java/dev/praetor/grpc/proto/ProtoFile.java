package dev.praetor.grpc.proto;

import java.util.List;
import java.util.function.Consumer;

/**
 * The {@code .proto} file in which types and services are declared, as reflection shows it.
 *
 * @param path only needs to be unique
 */
public record ProtoFile(String path, String packageName) {

    /**
     * Declares a message that is held in a record.
     *
     * @param fields declares the fields. It runs on first use, so it may refer to types that are declared later.
     */
    public <T extends Record> MessageType<T> message(String name, Class<T> type, Consumer<FieldTable> fields) {
        return MessageType.of(this, name, type, fields);
    }

    public EnumType enumType(String name, String... values) {
        return new EnumType(this, name, List.of(values));
    }

    public Service service(String name, Service.Rpc... methods) {
        return new Service(this, name, List.of(methods));
    }

    /** Returns the full name of a type or service in this file. */
    public String qualify(String name) {
        return packageName + "." + name;
    }
}
