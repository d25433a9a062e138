package dev.praetor.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Runs {@link ImportLoader} early, so that other post-processors see the imported keys. Spring Boot 3.5 has this
 * interface in another package and never loads this class. There, the keys arrive after the post-processors.
 */
final class ImportPostProcessor implements EnvironmentPostProcessor, Ordered {

    @Override
    public int getOrder() {
        return ConfigDataEnvironmentPostProcessor.ORDER + 1;
    }

    /** Spring Cloud's refresh may pass no application. */
    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, @Nullable SpringApplication application) {
        if (application != null) {
            application.getListeners().stream()
                    .filter(ImportLoader.class::isInstance)
                    .forEach(loader -> ((ImportLoader) loader).load(environment));
        }
    }
}
