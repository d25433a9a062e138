package dev.praetor.spring;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/** Runs {@link ImportLoader} through the {@code EnvironmentPostProcessor} interface of each Spring Boot version. */
final class ImportHooks {

    private ImportHooks() {}

    static final class Since4 implements EnvironmentPostProcessor, Ordered {
        private final ImportLoader loader;

        Since4(DeferredLogFactory logs) {
            loader = new ImportLoader(logs);
        }

        @Override
        public int getOrder() {
            return loader.getOrder();
        }

        @Override
        public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
            loader.postProcessEnvironment(environment, application);
        }
    }

    static final class Before4 implements org.springframework.boot.env.EnvironmentPostProcessor, Ordered {
        private final ImportLoader loader;

        Before4(DeferredLogFactory logs) {
            loader = new ImportLoader(logs);
        }

        @Override
        public int getOrder() {
            return loader.getOrder();
        }

        @Override
        public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
            // Spring Boot 4.0 and 4.1 call both interfaces.
            if (BootVersion.isBefore4()) {
                loader.postProcessEnvironment(environment, application);
            }
        }
    }
}
