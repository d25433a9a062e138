package dev.praetor.codec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The processor's model of a record.
 *
 * @param goName the struct name, as it appears in field errors
 * @param goType the package-qualified struct type, as it appears in errors about the whole value
 * @param lenient whether unknown JSON keys are always ignored
 * @param filterable whether filter expressions can select its fields
 * @param nilFields fields that are always nil
 * @param droppedKeys JSON keys that are accepted and discarded
 * @param customDecoder whether the Go type has a custom JSON decoder
 */
record GoStructModel(
        String packageName,
        String name,
        String goName,
        String goType,
        boolean lenient,
        boolean customDecoder,
        boolean filterable,
        List<String> nilFields,
        List<String> droppedKeys,
        List<Component> components) {

    /** Returns all fields in declaration order, with embedded structs flattened. */
    List<Field> fields() {
        List<Field> fields = new ArrayList<>();
        collect(components, fields);
        return fields;
    }

    /** Returns all fields in msgpack order: sorted bytewise by name. */
    List<Field> sortedFields() {
        List<Field> fields = fields();
        fields.sort(Comparator.comparing(Field::goName));
        return fields;
    }

    /** Returns the msgpack keys that several fields share, which would make the map shorter than its header says. */
    List<String> duplicateKeys() {
        Set<String> seen = new HashSet<>(nilFields);
        List<String> duplicates = new ArrayList<>();
        for (Field field : fields()) {
            if (!field.jsonOnly() && !seen.add(field.goName())) {
                duplicates.add(field.goName());
            }
        }
        return duplicates;
    }

    private static void collect(List<Component> components, List<Field> into) {
        for (Component component : components) {
            Field field = component.field();
            if (field != null) {
                into.add(field);
            }
            collect(component.embedded(), into);
        }
    }
}
