package dev.praetor.spring;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.bind.handler.IgnoreTopLevelConverterNotFoundBindHandler;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.format.support.FormattingConversionService;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

/**
 * Creates {@code @ConfigurationProperties} objects from any environment, with the converters and validators that Spring
 * Boot applies at startup. Its own setup of the binder is internal, and reads only the application's environment.
 * Thread-safe.
 */
final class PropertiesBinder {

    private final ConfigurableApplicationContext context;
    private final Supplier<List<ConversionService>> converters = SingletonSupplier.of(this::findConverters)::obtain;
    private final Supplier<Validator> constraints;

    PropertiesBinder(ConfigurableApplicationContext context) {
        this.context = context;
        this.constraints = SingletonSupplier.of(() -> BeanValidation.validator(context))::obtain;
    }

    /** Returns the annotation of a target, which must have one. */
    static ConfigurationProperties settings(Bindable<?> target) {
        return Objects.requireNonNull(target.getAnnotation(ConfigurationProperties.class));
    }

    /** @throws BindException if a value is invalid */
    Object create(Bindable<?> target, ConfigurableEnvironment environment) {
        return binder(environment).bindOrCreate(settings(target).prefix(), target, handler(target));
    }

    /**
     * Creates an object with the new values, and records how to undo the side effects of its setters.
     *
     * @throws BindException if a value is invalid
     */
    Object create(Bindable<?> target, Change change, UndoLog undo) {
        undo.add(() -> create(target, change.before()));
        return binder(change.after())
                .bindOrCreate(settings(target).prefix(), target, new StaticFields(handler(target), undo));
    }

    /**
     * Converts the changed values that a JavaBean's setters would receive, without creating the bean.
     *
     * @throws BindException if a value has the wrong type
     */
    void convertSetterValues(Bindable<?> target, Change change) {
        if (settings(target).ignoreInvalidFields()) {
            return;
        }
        ConfigurationPropertyName prefix =
                ConfigurationPropertyName.of(settings(target).prefix());
        Binder binder = binder(change.after());
        for (String changed : change.names()) {
            ConfigurationPropertyName name = ConfigurationPropertyName.adapt(changed, '.');
            if (prefix.isParentOf(name)) {
                String setter = "set" + name.getLastElement(ConfigurationPropertyName.Form.UNIFORM);
                List<Method> setters = Stream.of(target.getType().toClass().getMethods())
                        .filter(method -> method.getName().equalsIgnoreCase(setter) && method.getParameterCount() == 1)
                        .toList();
                if (setters.size() == 1 && isSimple(setters.get(0).getParameterTypes()[0])) {
                    binder.bind(name, Bindable.of(setters.get(0).getParameterTypes()[0]));
                }
            }
        }
    }

    /** Returns whether a type has a single value, whose conversion runs none of the application's constructors. */
    static boolean isSimple(Class<?> type) {
        return BeanUtils.isSimpleValueType(type) || type == Duration.class || type == DataSize.class;
    }

    private Binder binder(ConfigurableEnvironment environment) {
        return new Binder(
                ConfigurationPropertySources.from(environment.getPropertySources()),
                new PropertySourcesPlaceholdersResolver(environment),
                converters.get(),
                context.getBeanFactory()::copyRegisteredEditorsTo,
                null,
                null);
    }

    private List<ConversionService> findConverters() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        FormattingConversionService custom = new FormattingConversionService();
        DefaultConversionService.addCollectionConverters(custom);
        List<ConversionService> services = new ArrayList<>();
        if (!ApplicationConversionService.addBeans(custom, beans, ConfigurationPropertiesBinding.VALUE)
                .isEmpty()) {
            services.add(custom);
        }
        services.add(Objects.requireNonNullElse(
                beans.getConversionService(), ApplicationConversionService.getSharedInstance()));
        return services;
    }

    private BindHandler handler(Bindable<?> target) {
        BindHandler handler = new IgnoreTopLevelConverterNotFoundBindHandler();
        if (settings(target).ignoreInvalidFields()) {
            handler = new IgnoreErrorsBindHandler(handler);
        }
        if (!settings(target).ignoreUnknownFields()) {
            handler = new NoUnboundElementsBindHandler(handler, new UnboundElementsSourceFilter());
        }
        handler = new ValidationBindHandler(handler, validators(target).toArray(Validator[]::new));
        for (ConfigurationPropertiesBindHandlerAdvisor advisor : context.getBeanProvider(
                        ConfigurationPropertiesBindHandlerAdvisor.class)
                .orderedStream()
                .toList()) {
            handler = advisor.apply(handler);
        }
        return handler;
    }

    private List<Validator> validators(Bindable<?> target) {
        Class<?> type = target.getType().toClass();
        List<Validator> validators = new ArrayList<>();
        if (context.containsBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME)) {
            validators.add(context.getBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME, Validator.class));
        }
        if (target.getAnnotation(Validated.class) != null
                && ClassUtils.isPresent("jakarta.validation.Validator", context.getClassLoader())) {
            validators.add(Validator.forInstanceOf(type, constraints.get()::validate));
        }
        if (Validator.class.isAssignableFrom(type)) {
            validators.add(Validator.forInstanceOf(type, (self, errors) -> ((Validator) self).validate(self, errors)));
        }
        return validators;
    }

    /** Explains a failure without Spring's nested messages, which quote the value. */
    static InvalidConfigException describe(BindException failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof BindValidationException invalid) {
                List<ObjectError> errors = invalid.getValidationErrors().getAllErrors();
                return new InvalidConfigException(
                        describe(errors, error -> true), describe(errors, PropertiesBinder::omitsValue));
            }
            if (cause instanceof UnboundConfigurationPropertiesException unknown) {
                return new InvalidConfigException("Unknown properties or gaps in a list: "
                        + unknown.getUnboundProperties().stream()
                                .map(property -> property.getName().toString())
                                .collect(Collectors.joining(", ", "", ".")));
            }
            if (cause instanceof BeanInstantiationException rejected && rejected.getCause() != null) {
                return new InvalidConfigException(
                        failure.getName() + " was rejected: "
                                + rejected.getCause().getMessage(),
                        failure.getName() + " was rejected by its constructor. The application's log has the reason.");
            }
        }
        return new InvalidConfigException(failure.getMessage() + ".");
    }

    private static String describe(List<ObjectError> errors, Predicate<ObjectError> withMessage) {
        return errors.stream()
                .map(error -> error.getObjectName()
                        + (error instanceof FieldError field ? "." + field.getField() : "") + " "
                        + Objects.requireNonNullElse(
                                withMessage.test(error) ? error.getDefaultMessage() : null, "is invalid"))
                .sorted()
                .collect(Collectors.joining("; ", "", "."));
    }

    /** An application's own validator may quote any value, and a standard constraint only the one that it rejects. */
    private static boolean omitsValue(ObjectError error) {
        if (!(error instanceof FieldError field)
                || !ClassUtils.isPresent("jakarta.validation.constraints." + field.getCode(), null)) {
            return false;
        }
        String value = String.valueOf(field.getRejectedValue());
        return value.isBlank() || !String.valueOf(field.getDefaultMessage()).contains(value);
    }

    /** A separate class, because the application may not have Bean Validation. */
    private static final class BeanValidation {
        private BeanValidation() {}

        static Validator validator(ApplicationContext context) {
            LocalValidatorFactoryBean validator = new LocalValidatorFactoryBean();
            validator.setApplicationContext(context);
            validator.afterPropertiesSet();
            return validator;
        }
    }
}
