package dev.praetor.codec;

import java.util.List;
import java.util.stream.Collectors;

/** Generates the JSON methods of a codec. */
final class JsonSource {

    private final Source source;
    private final GoStructModel struct;
    private final List<Field> fields;

    JsonSource(Source source, GoStructModel struct) {
        this.source = source;
        this.struct = struct;
        this.fields =
                struct.fields().stream().filter(field -> !field.jsonSkip()).toList();
    }

    void emitConstants() {
        String paths = fields.stream()
                .map(field -> Source.quoted(field.embeddedIn() + field.jsonName()))
                .collect(Collectors.joining(", "));
        String aliases = fields.stream()
                .map(field -> "java.util.List.of("
                        + field.aliases().stream().map(Source::quoted).collect(Collectors.joining(", ")) + ")")
                .collect(Collectors.joining(", "));
        boolean aliased = fields.stream().anyMatch(field -> !field.aliases().isEmpty());
        source.line("private static final " + TypeNames.WIRE + ".JsonFields JSON_FIELDS =");
        source.line("        new " + TypeNames.WIRE + ".JsonFields(" + Source.quoted(struct.goName()) + ", "
                + Source.quoted(struct.goType()) + ", " + struct.lenient() + ", " + struct.customDecoder()
                + ", java.util.List.of(" + paths + "), "
                + (aliased ? "java.util.List.of(" + aliases + ")" : "java.util.List.of()") + ", java.util.List.of("
                + struct.droppedKeys().stream().map(Source::quoted).collect(Collectors.joining(", ")) + "));");
        source.line("");
    }

    void emitWriter() {
        source.line("@Override");
        source.open("public void writeJson(" + struct.name() + " value, " + TypeNames.WIRE + ".JsonWriter out)");
        source.line("out.beginObject();");
        fields.stream().filter(Field::jsonFirst).forEach(this::write);
        fields.stream().filter(field -> !field.jsonFirst()).forEach(this::write);
        source.line("out.endObject();");
        source.close();
        source.line("");
    }

    private void write(Field field) {
        String value = "value" + field.accessor();
        if (field.omitEmpty()) {
            source.open("if (" + presenceCheck(field, value) + ")");
        }
        source.line("out.key(" + Source.quoted(field.jsonName()) + ");");
        source.line("out." + writeCall(field, value) + ";");
        if (field.omitEmpty()) {
            source.close();
        }
    }

    private static String writeCall(Field field, String value) {
        return switch (field.wireType()) {
            case WireType.Scalar scalar when field.durationString() -> "durationString(" + value + ")";
            case WireType.Scalar scalar -> scalar.method() + "(" + value + ")";
            case WireType.Struct nested ->
                (field.nullable() ? "nullable(" : "value(") + value + ", " + nested.codec() + ".INSTANCE)";
            case WireType.ListOf list -> "list(" + value + ", " + list.element().codecExpression() + ")";
            case WireType.MapOf map -> "map(" + value + ", " + map.element().codecExpression() + ")";
        };
    }

    private static String presenceCheck(Field field, String value) {
        if (field.wireType() instanceof WireType.ListOf || field.wireType() instanceof WireType.MapOf) {
            return TypeNames.WIRE + ".JsonWriter.isPresent(" + value + ")";
        }
        if (field.wireType() instanceof WireType.Scalar scalar
                && scalar.javaType().equals(TypeNames.BYTES)) {
            return TypeNames.WIRE + ".JsonWriter.isPresent(" + value + ")";
        }
        if (field.nullable()) {
            return value + " != null";
        }
        return switch (field.wireType()) {
            case WireType.Scalar scalar when scalar.javaType().equals("java.lang.String") -> "!" + value + ".isEmpty()";
            case WireType.Scalar scalar when scalar.javaType().equals("boolean") -> value;
            case WireType.Scalar scalar
            when scalar.javaType().equals("java.time.Duration") -> "!" + value + ".isZero()";
            case WireType.Scalar scalar
            when scalar.javaType().equals("java.time.Instant") -> "!" + value + ".equals(" + field.zero() + ")";
            case WireType.Scalar scalar -> value + " != 0";
            default -> "!" + value + ".equals(" + field.zero() + ")";
        };
    }

    void emitReader() {
        source.line("@Override");
        source.open("public " + struct.name() + " readJson(" + TypeNames.WIRE + ".JsonReader in, " + struct.name()
                + " value)");
        source.open("if (!in.beginObject(JSON_FIELDS))").line("return value;").close();
        for (Field field : struct.fields()) {
            source.line(field.declaration() + " " + field.local() + " = value" + field.accessor() + ";");
        }
        source.open("for (int next = in.nextField(); next >= 0; next = in.nextField())");
        source.open("switch (next)");
        for (int index = 0; index < fields.size(); index++) {
            Field field = fields.get(index);
            source.line("case " + index + " -> " + field.local() + " = in." + readCall(field) + ";");
        }
        source.line("default -> throw new IllegalStateException(\"field \" + next);");
        source.close();
        source.close();
        source.line("return " + Component.constructor(struct.name(), struct.components()) + ";");
        source.close();
        source.line("");
    }

    private static String readCall(Field field) {
        String type = Source.quoted(field.goType());
        return switch (field.wireType()) {
            case WireType.Scalar scalar when scalar.method().equals("any") -> "any()";
            case WireType.Scalar scalar
            when field.smallIsSeconds() -> "durationOrSeconds(" + field.local() + ", " + type + ")";
            case WireType.Scalar scalar -> scalar.method() + "(" + field.local() + ", " + type + ")";
            case WireType.Struct nested ->
                (field.nullable() ? "nullable(" : "value(") + field.local() + ", " + nested.codec() + ".INSTANCE)";
            case WireType.ListOf list ->
                "list(" + field.local() + ", " + list.element().codecExpression() + ", " + type + ")";
            case WireType.MapOf map ->
                "map(" + field.local() + ", " + map.element().codecExpression() + ", " + type + ")";
        };
    }
}
