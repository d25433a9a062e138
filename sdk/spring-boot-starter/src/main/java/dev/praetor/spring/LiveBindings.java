package dev.praetor.spring;

import static dev.praetor.spring.InvalidConfigException.rejectOnFailure;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/**
 * Applies a change to the environment and to the objects that are bound to it, completely or not at all. Thread-safe.
 *
 * <p>A change has three phases:
 *
 * <ol>
 *   <li>Bind a new instance of each affected class against a copy of the environment. This finds most invalid values
 *       before the application sees them. Rebinding the beans in place would set some values and then stop.
 *   <li>Replace the property sources, publish the new instances to {@link Live}, and copy their values into the
 *       JavaBeans.
 *   <li>Run each {@link Refresh} and the listeners of {@link ConfigChangedEvent}. This phase holds no lock here, because
 *       it may wait for a thread that is creating a bean with a {@link Live}.
 * </ol>
 *
 * <p>Every phase runs the application's code, so none can predict that the next will succeed. Each records its effects
 * in an {@link UndoLog}. After a failure, that restores the previous values and repeats the steps of the third phase
 * that had begun.
 */
final class LiveBindings {

    private static final Log LOG = LogFactory.getLog(LiveBindings.class);

    /** The starter's own properties that it reads through {@link Live}. */
    private static final List<String> LIVE_SETTINGS =
            List.of("praetor.discovery.exclude", "praetor.discovery.include-warning", "praetor.discovery.services");

    private final ConfigurableApplicationContext context;
    private final PropertiesBinder binder;

    @GuardedBy("this")
    private final LogLevels logLevels;

    @GuardedBy("this")
    private final Map<Class<?>, Holder> holders = new HashMap<>();

    private static final class Holder implements Live<Object> {
        private final Bindable<?> target;
        private volatile Object value;

        Holder(Bindable<?> target, Object value) {
            this.target = target;
            this.value = value;
        }

        @Override
        public Object get() {
            return value;
        }
    }

    /** The second phase of a change, and the prefixes whose objects it does and does not update. */
    private static final class Plan {
        private final List<Runnable> updates = new ArrayList<>();
        private final List<String> live = new ArrayList<>(LIVE_SETTINGS);
        private final List<String> fixed = new ArrayList<>();

        void update(String prefix, Runnable update) {
            live.add(prefix);
            updates.add(update);
        }
    }

    LiveBindings(ConfigurableApplicationContext context) {
        this.context = context;
        this.logLevels = new LogLevels(context);
        this.binder = new PropertiesBinder(context);
    }

    /** @throws BindException if the current properties are invalid */
    @SuppressWarnings("unchecked") // A holder's value has the type that it is stored under.
    synchronized <T> Live<T> live(Class<T> type) {
        Holder holder = holders.get(type);
        if (holder == null) {
            if (!isAnnotated(type)) {
                throw new IllegalArgumentException("Cannot provide Live<" + type.getName()
                        + ">. Use a class with the annotation @ConfigurationProperties.");
            }
            Bindable<?> target = target(type);
            holder = new Holder(target, binder.create(target, context.getEnvironment()));
            holders.put(type, holder);
        }
        return (Live<T>) holder;
    }

    private static boolean isAnnotated(Class<?> type) {
        return AnnotatedElementUtils.hasAnnotation(type, ConfigurationProperties.class);
    }

    private static Bindable<?> target(Class<?> type) {
        return Bindable.of(type)
                .withAnnotations(Stream.of(ConfigurationProperties.class, Validated.class)
                        .map(annotation -> AnnotatedElementUtils.findMergedAnnotation(type, annotation))
                        .filter(Objects::nonNull)
                        .toArray(Annotation[]::new));
    }

    /**
     * Replaces imports, which must be in order of precedence. Calls must not overlap.
     *
     * @throws InvalidConfigException if the application does not accept the change; it has its previous values then
     */
    AppliedChange apply(List<ImportedProperties> imports) {
        UndoLog undo = new UndoLog();
        InvalidConfigException reason;
        try {
            return apply(imports, undo);
        } catch (InvalidConfigException invalid) {
            reason = invalid;
        } catch (BindException invalid) {
            reason = PropertiesBinder.describe(invalid);
        } catch (RuntimeException | LinkageError unexpected) {
            reason = InvalidConfigException.of("Applying the change", unexpected);
        }
        throw undo.rollBack()
                ? reason
                : reason.followedBy("The previous values failed too, so the application may need a restart.");
    }

    private AppliedChange apply(List<ImportedProperties> imports, UndoLog undo) {
        // These may create lazy beans, which may wait for a thread that needs the lock.
        refreshes().forEach(Refresh::prepare);
        Collection<ConfigurationPropertiesBean> beans =
                ConfigurationPropertiesBean.getAll(context).values();
        InjectedValues values = new InjectedValues(context.getBeanFactory());
        SourceWrapper wrapper = new SourceWrapper(context);
        AppliedChange result =
                bind(imports.stream().map(each -> each.map(wrapper)).toList(), beans, values, undo);
        if (!result.change().names().isEmpty()) {
            refresh(Set.copyOf(result.change().names()), undo);
        }
        return result;
    }

    private Stream<Refresh> refreshes() {
        return context.getBeanProvider(Refresh.class).stream();
    }

    private void refresh(Set<String> names, UndoLog undo) {
        List<Runnable> steps = List.of(
                () -> refreshes().forEach(each -> each.run(names)),
                () -> rejectOnFailure(
                        "A listener of ConfigChangedEvent", () -> context.publishEvent(new ConfigChangedEvent(names))));
        try {
            for (Runnable step : steps) {
                undo.addFinal(step);
                step.run();
            }
        } catch (InvalidConfigException failure) {
            throw failure.followedBy("Check " + names.stream().sorted().toList() + ".");
        }
    }

    private synchronized AppliedChange bind(
            List<ImportedProperties> imports,
            Collection<ConfigurationPropertiesBean> beans,
            InjectedValues values,
            UndoLog undo) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Change change = Change.of(environment, imports);
        Plan plan = new Plan();
        if (change.affects(LogLevels.PREFIX)) {
            plan.update(LogLevels.PREFIX, logLevels.prepare(change, undo));
        }
        Map<Holder, Object> previous = new HashMap<>();
        for (Holder holder : holders.values()) {
            previous.put(holder, holder.value);
            String prefix = PropertiesBinder.settings(holder.target).prefix();
            if (change.affects(prefix)) {
                Object value = binder.create(holder.target, change, undo);
                plan.update(prefix, () -> holder.value = value);
            }
        }
        for (ConfigurationPropertiesBean bean : beans) {
            if (change.affects(bean.getAnnotation().prefix())) {
                prepare(bean, change, plan, undo);
            }
        }
        values.validate(change);
        imports.forEach(each -> warnAboutLostWrapper(each, environment));
        List<ImportedProperties> installed = imports.stream()
                .map(each -> new ImportedProperties(
                        each.location(), null, each.installedIn(environment.getPropertySources())))
                .toList();
        undo.add(() -> restore(installed, previous));
        ImportedProperties.install(imports, environment.getPropertySources());
        plan.updates.forEach(Runnable::run);
        return new AppliedChange(change, PropertyNames.of(plan.live), PropertyNames.of(plan.fixed), values.fixed());
    }

    private synchronized void restore(List<ImportedProperties> imports, Map<Holder, Object> values) {
        ImportedProperties.install(imports, context.getEnvironment().getPropertySources());
        values.forEach((holder, value) -> holder.value = value);
        for (Holder holder : holders.values()) {
            if (!values.containsKey(holder)) {
                // It was first injected while the rejected values were in the environment.
                holder.value = binder.create(holder.target, context.getEnvironment());
            }
        }
    }

    /** Validates a change for a bean, and plans its update. Beans that cannot be updated are validated too. */
    private void prepare(ConfigurationPropertiesBean bean, Change change, Plan plan, UndoLog undo) {
        Object instance = Objects.requireNonNull(bean.getInstance());
        Class<?> type = ClassUtils.getUserClass(instance);
        String prefix = bean.getAnnotation().prefix();
        BindMethod method = Objects.requireNonNullElse(bean.asBindTarget().getBindMethod(), BindMethod.JAVA_BEAN);
        Bindable<?> target = Bindable.of(type)
                .withAnnotations(bean.asBindTarget().getAnnotations())
                .withBindMethod(method);
        // A class without the annotation is a third party's, such as a connection pool, and may be unsafe to create.
        Object before = isAnnotated(type) ? createIfPossible(target, change.before()) : null;
        if (before == null) {
            binder.convertSetterValues(target, change);
            plan.fixed.add(prefix);
            return;
        }
        Object after = binder.create(target, change, undo);
        if (method == BindMethod.VALUE_OBJECT) {
            // Scanning creates a bean even for a record that the application reads only through Live.
            if (context.getBeanFactory().getDependentBeans(bean.getName()).length > 0) {
                plan.fixed.add(prefix);
            }
        } else if (type.getName().startsWith("org.springframework.")
                && refreshes().noneMatch(each -> each.reads(prefix))) {
            plan.fixed.add(prefix);
        } else {
            plan.update(
                    prefix,
                    () -> rejectOnFailure(
                            "Updating the bean " + bean.getName(),
                            () -> BeanUpdater.update(instance, before, after, undo)));
            // A library usually builds its objects from the bean once, so updating the bean proves nothing.
            plan.fixed.addAll(
                    isApplicationClass(bean.getName(), type)
                            ? BeanUpdater.undetectable(type, prefix, change)
                            : List.of(prefix));
        }
    }

    /** Returns whether a bean's class is under the application's package, or its component scan has found it. */
    private boolean isApplicationClass(String bean, Class<?> type) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        return !AutoConfigurationPackages.has(beans)
                || AutoConfigurationPackages.get(beans).stream()
                        .anyMatch(root -> (type.getPackageName() + ".").startsWith(root + "."))
                || (beans.containsBeanDefinition(bean)
                        && beans.getBeanDefinition(bean) instanceof ScannedGenericBeanDefinition);
    }

    private @Nullable Object createIfPossible(Bindable<?> target, ConfigurableEnvironment environment) {
        try {
            return binder.create(target, environment);
        } catch (BindException needsOtherBeans) {
            return null;
        }
    }

    private static void warnAboutLostWrapper(ImportedProperties imported, ConfigurableEnvironment environment) {
        for (PropertySource<?> old : imported.installedIn(environment.getPropertySources())) {
            if (!(old instanceof OriginTrackedMapPropertySource)
                    && imported.sources().stream().anyMatch(OriginTrackedMapPropertySource.class::isInstance)) {
                LOG.warn(old.getClass().getName() + " had wrapped " + old.getName() + ". The new values bypass it until"
                        + " the next start.");
            }
        }
    }
}
