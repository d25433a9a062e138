package dev.praetor.envoy.type;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A protobuf message type. Immutable. */
public final class MessageType {

    private final String name;
    private final List<Field> fields;
    private final Map<String, Field> byName = new HashMap<>();
    private final Map<Integer, Field> byNumber = new HashMap<>();

    MessageType(String name, List<List<String>> lines) {
        this.name = name;
        this.fields = lines.stream().map(Field::parse).toList();
        for (Field field : fields) {
            byName.put(field.jsonName(), field);
            byName.put(field.name(), field);
            byNumber.put(field.number(), field);
        }
    }

    public String name() {
        return name;
    }

    /** Returns the fields in order of their numbers. */
    public List<Field> fields() {
        return fields;
    }

    /** Finds a field by its snake-case or camel-case name. */
    public @Nullable Field field(String fieldName) {
        return byName.get(fieldName);
    }

    @Nullable
    Field field(int number) {
        return byNumber.get(number);
    }
}
