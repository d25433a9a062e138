package dev.praetor.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record component: either a field or an embedded struct with fields of its own.
 *
 * @param field the field, or null for an embedded struct
 * @param embedded the components of the embedded struct; empty for a field
 */
record Component(String name, String javaType, @Nullable Field field, List<Component> embedded) {

    /** Returns the expression that builds the value from the local variables of a read method. */
    String construction() {
        if (field != null) {
            return field.local();
        }
        return constructor(javaType, embedded);
    }

    static String constructor(String javaType, List<Component> components) {
        StringBuilder text = new StringBuilder("new ").append(javaType).append('(');
        String separator = "";
        for (Component component : components) {
            text.append(separator).append(component.construction());
            separator = ", ";
        }
        return text.append(')').toString();
    }

    /** Returns the expression for the zero value. */
    String zero() {
        if (field != null) {
            return field.zero();
        }
        StringBuilder text = new StringBuilder("new ").append(javaType).append('(');
        String separator = "";
        for (Component component : embedded) {
            text.append(separator).append(component.zero());
            separator = ", ";
        }
        return text.append(')').toString();
    }
}
