package org.springframework.boot.env;

import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/** Stands in for the interface that Spring Boot 4.2 has removed. It is only compiled against, and is in no jar. */
public interface EnvironmentPostProcessor {

    /**
     * Has the signature of the real method.
     *
     * @param environment the application's environment
     * @param application the application
     */
    void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application);
}
