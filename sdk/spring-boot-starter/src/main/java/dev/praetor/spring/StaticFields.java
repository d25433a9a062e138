package dev.praetor.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.util.ReflectionUtils;

/**
 * Saves the static fields of each class before the binder calls its setters. Not thread-safe.
 *
 * <p>A setter that writes a static field affects the application even if it is called on a new instance. Binding the
 * previous values again does not always undo that, because the binder calls no setter for a property that was absent.
 */
final class StaticFields extends AbstractBindHandler {

    private final Set<Class<?>> saved = new HashSet<>();
    private final UndoLog undo;

    StaticFields(BindHandler parent, UndoLog undo) {
        super(parent);
        this.undo = undo;
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        Class<?> type = target.getType().toClass();
        if (type.getClassLoader() != null && hasMembers(name, context) && saved.add(type)) {
            ReflectionUtils.doWithFields(
                    type,
                    this::save,
                    field -> Modifier.isStatic(field.getModifiers())
                            && !field.isSynthetic()
                            && field.trySetAccessible());
        }
        return super.onStart(name, target, context);
    }

    /** The binder visits every getter's type, including those that have nothing to do with configuration. */
    private static boolean hasMembers(ConfigurationPropertyName name, BindContext context) {
        for (ConfigurationPropertySource source : context.getSources()) {
            if (source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
                return true;
            }
        }
        return false;
    }

    private void save(Field field) {
        Object value = ReflectionUtils.getField(field, null);
        Object content = BeanUpdater.content(value);
        undo.add(() -> {
            if (!Modifier.isFinal(field.getModifiers())) {
                ReflectionUtils.setField(field, null, value);
            }
            if (!Objects.equals(content, BeanUpdater.content(value))) {
                BeanUpdater.replaceContent(value, content);
            }
        });
    }
}
