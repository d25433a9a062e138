package dev.praetor.codec;

import java.util.List;

/**
 * A field of a Go struct, after flattening embedded structs.
 *
 * @param accessor the accessor chain from the record, such as {@code .raftIndex().createIndex()}
 * @param local the local variable that holds the value during decoding
 * @param embeddedIn the enclosing embedded structs, each followed by a dot, as they appear in JSON errors
 * @param goName the msgpack key
 * @param jsonName the JSON key
 * @param aliases other keys accepted when decoding JSON
 * @param addition whether the field is a Praetor extension that Consul's struct lacks
 * @param jsonOnly whether the field is absent from the Go struct and from msgpack
 * @param callerToken whether the field is cleared when written to the Raft log
 * @param filterable whether filter expressions can select the field, if its record is filterable
 * @param goType the Go type, as it appears in JSON errors
 */
record Field(
        String accessor,
        String local,
        String embeddedIn,
        String goName,
        String jsonName,
        List<String> aliases,
        boolean addition,
        boolean omitEmpty,
        boolean jsonOnly,
        boolean callerToken,
        boolean jsonSkip,
        boolean jsonFirst,
        boolean durationString,
        boolean smallIsSeconds,
        boolean nullable,
        boolean filterable,
        WireType wireType,
        String goType) {

    /** Returns the expression for the field's zero value. */
    String zero() {
        if (nullable) {
            return "null";
        }
        return switch (wireType) {
            case WireType.Scalar scalar -> scalar.zero();
            case WireType.Struct struct -> struct.codec() + ".ZERO";
            case WireType.ListOf list -> "java.util.List.of()";
            case WireType.MapOf map -> "java.util.Map.of()";
        };
    }

    /** Returns the field's declared type in generated code. */
    String declaration() {
        if (!nullable) {
            return wireType.javaType();
        }
        int simple = wireType.javaType().indexOf('<') < 0
                ? wireType.javaType().lastIndexOf('.')
                : wireType.javaType()
                        .substring(0, wireType.javaType().indexOf('<'))
                        .lastIndexOf('.');
        return wireType.javaType().substring(0, simple + 1) + "@" + TypeNames.NULLABLE + " "
                + wireType.javaType().substring(simple + 1);
    }
}
