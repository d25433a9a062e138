package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.WireType;
import dev.praetor.grpc.proto.Field.Label;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Declares the fields of a message, in ascending order of their numbers.
 *
 * <p>A field is held in the record component of the same name, ignoring case and underscores: {@code CheckID} in
 * {@code checkId} and {@code auth_method} in {@code authMethod}. Components without a field decode to {@code null},
 * zero or an empty string. A {@code null} value is never written. Not thread-safe.
 */
public final class FieldTable {

    /**
     * A field and the source of its value.
     *
     * @param component the name of the record component, or {@code null} if the field has none
     * @param constant the value to write for a field without a component
     */
    record Row(
            Field field,
            @Nullable String component,
            @Nullable Object constant) {}

    private final List<Row> rows = new ArrayList<>();

    FieldTable() {}

    /** Adds a field that decodes to its default value, such as an empty message, when it is absent. */
    public FieldTable field(int number, String name, ValueType type) {
        return add(new Field(number, name, type, Label.SINGULAR, false, ""));
    }

    /** Adds a member of a oneof. At most one member of a decoded message is not {@code null}. */
    public FieldTable oneof(String oneof, int number, String name, ValueType type) {
        return add(new Field(number, name, type, Label.SINGULAR, true, oneof));
    }

    /** Adds a list of strings, bytes or messages. */
    public FieldTable repeated(int number, String name, ValueType type) {
        if (type.wireType() != WireType.LENGTH) {
            throw new IllegalArgumentException("field " + name + " needs packed encoding, which is not supported");
        }
        return add(new Field(number, name, type, Label.REPEATED, false, ""));
    }

    /** Adds a map with string keys. */
    public FieldTable map(int number, String name, ValueType valueType) {
        return add(new Field(number, name, valueType, Label.MAP, false, ""));
    }

    /** Adds a field without a component. It is skipped when decoding and never written. */
    public FieldTable unused(int number, String name, ValueType type) {
        return constant(number, name, type, null);
    }

    /** Adds a field without a component. It is skipped when decoding and always written with the given value. */
    public FieldTable constant(int number, String name, ValueType type, @Nullable Object value) {
        rows.add(new Row(new Field(number, name, type, Label.SINGULAR, false, ""), null, value));
        return this;
    }

    /** Makes the last field decode to {@code null} when it is absent. Its default value is then written too. */
    public FieldTable nullable() {
        Row row = rows.removeLast();
        Field field = row.field();
        Field nullable = new Field(field.number(), field.name(), field.type(), field.label(), true, field.oneof());
        rows.add(new Row(nullable, row.component(), row.constant()));
        return this;
    }

    /** Names the component of the last field, if the names differ. */
    public FieldTable heldIn(String component) {
        rows.add(new Row(rows.removeLast().field(), component, null));
        return this;
    }

    private FieldTable add(Field field) {
        rows.add(new Row(field, field.name().replace("_", ""), null));
        return this;
    }

    List<Row> rows() {
        return rows;
    }
}
