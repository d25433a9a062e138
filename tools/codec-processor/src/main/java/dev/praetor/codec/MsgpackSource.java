package dev.praetor.codec;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Generates the msgpack methods of a codec. Every field is written, sorted bytewise by Go name, except that null
 * Praetor extensions are omitted.
 */
final class MsgpackSource {

    private final Source source;
    private final GoStructModel struct;
    private final List<Field> sorted;

    MsgpackSource(Source source, GoStructModel struct) {
        this.source = source;
        this.struct = struct;
        this.sorted = struct.sortedFields().stream()
                .filter(field -> !field.jsonOnly())
                .toList();
    }

    void emitConstants() {
        List<Field> declared = struct.fields();
        String names =
                sorted.stream().map(field -> Source.quoted(field.goName())).collect(Collectors.joining(", "));
        String order = declared.stream()
                .filter(field -> !field.jsonOnly())
                .map(field -> Integer.toString(sorted.indexOf(field)))
                .collect(Collectors.joining(", "));
        source.line("private static final " + TypeNames.WIRE + ".MsgpackFields MSGPACK_FIELDS =");
        source.line("        new " + TypeNames.WIRE + ".MsgpackFields(java.util.List.of(" + names
                + "), java.util.List.of(" + order + "));");
        source.line("");
    }

    void emitWriter() {
        source.line("@Override");
        source.open("public void writeMsgpack(" + struct.name() + " value, " + TypeNames.WIRE + ".MsgpackWriter out)");
        source.line("out.mapHeader(" + size() + ");");
        for (String name : namesWritten()) {
            String addition = sorted.stream()
                    .filter(field -> field.addition() && field.goName().equals(name))
                    .map(MsgpackSource::isSet)
                    .collect(Collectors.joining());
            if (!addition.isEmpty()) {
                source.open("if (" + addition + ")");
            }
            source.line("out.key(" + Source.quoted(name) + ");");
            source.line("out." + writeCall(name) + ";");
            if (!addition.isEmpty()) {
                source.close();
            }
        }
        source.close();
        source.line("");
    }

    /** Returns the condition under which an addition is written. */
    private static String isSet(Field field) {
        String value = "value" + field.accessor();
        return field.nullable() ? value + " != null" : "!" + value + ".isEmpty()";
    }

    /** Returns the expression for the number of fields written. */
    private String size() {
        long fixedCount = sorted.stream().filter(field -> !field.addition()).count()
                + struct.nilFields().size();
        return fixedCount
                + sorted.stream()
                        .filter(Field::addition)
                        .map(field -> " + (" + isSet(field) + " ? 1 : 0)")
                        .collect(Collectors.joining());
    }

    private Iterable<String> namesWritten() {
        TreeSet<String> names = new TreeSet<>(struct.nilFields());
        for (Field field : sorted) {
            names.add(field.goName());
        }
        return names;
    }

    private String writeCall(String name) {
        for (Field field : sorted) {
            if (field.goName().equals(name)) {
                return writeCall(field, "value" + field.accessor());
            }
        }
        return "nullValue()";
    }

    private static String writeCall(Field field, String value) {
        if (field.callerToken()) {
            return "callerToken(" + value + ")";
        }
        return switch (field.wireType()) {
            case WireType.Scalar scalar -> scalar.method() + "(" + value + ")";
            case WireType.Struct nested ->
                (field.nullable() ? "nullable(" : "value(") + value + ", " + nested.codec() + ".INSTANCE)";
            case WireType.ListOf list -> "list(" + value + ", " + list.element().codecExpression() + ")";
            case WireType.MapOf map -> "map(" + value + ", " + map.element().codecExpression() + ")";
        };
    }

    void emitReader() {
        source.line("@Override");
        source.open("public " + struct.name() + " readMsgpack(" + TypeNames.WIRE + ".MsgpackReader in)");
        source.open("if (!in.beginStruct(MSGPACK_FIELDS))").line("return ZERO;").close();
        for (Field field : struct.fields()) {
            source.line(field.declaration() + " " + field.local() + " = " + field.zero() + ";");
        }
        source.open("for (int next = in.nextField(); next >= 0; next = in.nextField())");
        source.open("switch (next)");
        for (int index = 0; index < sorted.size(); index++) {
            Field field = sorted.get(index);
            source.line("case " + index + " -> " + field.local() + " = in." + readCall(field) + ";");
        }
        source.line("default -> throw new IllegalStateException(\"field \" + next);");
        source.close();
        source.close();
        source.line("return " + Component.constructor(struct.name(), struct.components()) + ";");
        source.close();
    }

    private static String readCall(Field field) {
        return switch (field.wireType()) {
            case WireType.Scalar scalar -> scalar.method() + "()";
            case WireType.Struct nested ->
                (field.nullable() ? "nullable(" : "value(") + nested.codec() + ".INSTANCE"
                        + (field.nullable() ? ")" : ", " + nested.codec() + ".ZERO)");
            case WireType.ListOf list -> "list(" + list.element().codecExpression() + ")";
            case WireType.MapOf map -> "map(" + map.element().codecExpression() + ")";
        };
    }
}
