package dev.praetor.spring;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/** Runs {@link ImportLoader} through the {@code EnvironmentPostProcessor} interface of each Spring Boot version. */
final class ImportHooks {

    private static final int ORDER = ConfigDataEnvironmentPostProcessor.ORDER + 1;

    private ImportHooks() {}

    static final class Since4 implements EnvironmentPostProcessor, Ordered {

        @Override
        public int getOrder() {
            return ORDER;
        }

        @Override
        public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
            ImportLoader.load(application, environment);
        }
    }

    static final class Before4 implements org.springframework.boot.env.EnvironmentPostProcessor, Ordered {

        @Override
        public int getOrder() {
            return ORDER;
        }

        @Override
        public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
            ImportLoader.load(application, environment);
        }
    }
}
