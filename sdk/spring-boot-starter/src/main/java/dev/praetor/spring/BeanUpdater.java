package dev.praetor.spring;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Applies a change to a JavaBean that the application already uses.
 *
 * <p>Binding the bean again would keep the values of deleted keys, because the binder only sets what it finds. Instead,
 * this compares two new instances, bound before and after the change, and copies the differences. Whatever the
 * application itself has set on the bean stays as it is.
 */
final class BeanUpdater {

    /** Getters that create their result can nest without end. */
    private static final int MAX_DEPTH = 8;

    private BeanUpdater() {}

    static void update(Object bean, Object before, Object after, UndoLog undo) {
        update(bean, before, after, undo, MAX_DEPTH);
    }

    private static void update(Object bean, Object before, Object after, UndoLog undo, int depth) {
        BeanWrapper target = PropertyAccessorFactory.forBeanPropertyAccess(bean);
        BeanWrapper old = PropertyAccessorFactory.forBeanPropertyAccess(before);
        BeanWrapper changed = PropertyAccessorFactory.forBeanPropertyAccess(after);
        for (PropertyDescriptor property : changed.getPropertyDescriptors()) {
            String name = property.getName();
            boolean writable = property.getWriteMethod() != null;
            // A getter without a setter or field computes its result from the other properties.
            if (property.getReadMethod() == null
                    || !writable && ReflectionUtils.findField(after.getClass(), name) == null) {
                continue;
            }
            Object oldValue = old.getPropertyValue(name);
            Object newValue = changed.getPropertyValue(name);
            if (Objects.deepEquals(oldValue, newValue)) {
                continue;
            }
            Object current = target.getPropertyValue(name);
            if (depth > 0 && current != null && oldValue != null && isNestedBean(newValue)) {
                // Other objects may hold the nested bean, so it is updated instead of replaced.
                update(current, oldValue, Objects.requireNonNull(newValue), undo, depth - 1);
            } else if (writable) {
                // A setter may copy into the collection that its getter has returned.
                Object previous = Objects.deepEquals(current, oldValue) ? oldValue : current;
                undo.add(() -> target.setPropertyValue(name, previous));
                target.setPropertyValue(name, newValue);
            } else {
                Object content = content(current);
                undo.add(() -> replaceContent(current, content));
                replaceContent(current, newValue);
            }
        }
    }

    /**
     * Returns the changed properties that comparing two instances cannot reveal: those without a getter, and deleted
     * ones in a static field, whose default has been overwritten.
     */
    static List<String> undetectable(Class<?> type, String prefix, Change change) {
        List<String> names = new ArrayList<>();
        for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(type)) {
            Field field = ReflectionUtils.findField(type, property.getName());
            if (field == null) {
                continue;
            }
            PropertyNames bound = PropertyNames.of(List.of(prefix + "." + property.getName()));
            boolean shared = Modifier.isStatic(field.getModifiers());
            // The binder replaces a collection as a whole, so a shorter list does take effect.
            boolean replaced = Collection.class.isAssignableFrom(field.getType())
                    || field.getType().isArray();
            change.differences().forEach((name, difference) -> {
                boolean deleted = difference.after().text() == null && !(replaced && name.matches(".*\\[[1-9].*"));
                if ((shared ? deleted : property.getReadMethod() == null) && bound.includes(name)) {
                    names.add(name);
                }
            });
        }
        return names;
    }

    private static boolean isNestedBean(@Nullable Object value) {
        if (value == null || value instanceof Map || value instanceof Collection) {
            return false;
        }
        Class<?> type = value.getClass();
        return !BeanUtils.isSimpleProperty(type)
                && !type.getName().startsWith("java.")
                && Arrays.stream(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0);
    }

    /** Returns a copy of a map or collection for {@link #replaceContent}, or null for any other value. */
    static @Nullable Object content(@Nullable Object value) {
        if (value instanceof Map<?, ?> entries) {
            return new LinkedHashMap<>(entries);
        }
        return value instanceof Collection<?> elements ? new ArrayList<>(elements) : null;
    }

    @SuppressWarnings("unchecked") // Both values come from the same getter.
    static void replaceContent(@Nullable Object current, @Nullable Object value) {
        if (current instanceof Map<?, ?> entries && value instanceof Map<?, ?> replacement) {
            ((Map<Object, Object>) entries).putAll(replacement);
            entries.keySet().retainAll(replacement.keySet());
        } else if (current instanceof Collection<?> elements && value instanceof Collection<?> replacement) {
            elements.clear();
            ((Collection<Object>) elements).addAll(replacement);
        }
    }
}
