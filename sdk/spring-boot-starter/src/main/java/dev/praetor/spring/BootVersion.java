package dev.praetor.spring;

import java.net.URL;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * Fails the start on a Spring Boot that the starter does not support, before a missing class does. It may use only
 * classes that every version has.
 */
final class BootVersion implements ApplicationListener<ApplicationStartingEvent> {

    private static final Pattern MAJOR_AND_MINOR = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    static boolean isBefore4() {
        return !ClassUtils.isPresent(
                "org.springframework.boot.EnvironmentPostProcessor", SpringBootVersion.class.getClassLoader());
    }

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        requireSupported(SpringBootVersion.getVersion());
        if (isBefore4()
                && !jarOf("org/springframework/boot/http/client/ClientHttpRequestFactoryBuilder.class")
                        .equals(jarOf("org/springframework/boot/SpringApplication.class"))) {
            throw new IllegalStateException("Spring Boot 4's spring-boot-http-client hides classes of Spring Boot "
                    + SpringBootVersion.getVersion() + ". Exclude org.springframework.boot:spring-boot-restclient from"
                    + " the dependency on praetor-spring-boot-starter.");
        }
    }

    /** Accepts an unknown version, which repackaging can cause. */
    static void requireSupported(@Nullable String version) {
        Matcher parts = MAJOR_AND_MINOR.matcher(Objects.requireNonNullElse(version, ""));
        if (!parts.lookingAt()) {
            return;
        }
        int major = Integer.parseInt(parts.group(1));
        if (major < 3 || major == 3 && Integer.parseInt(parts.group(2)) < 5) {
            throw new IllegalStateException("praetor-spring-boot-starter requires Spring Boot 3.5 or later, but this"
                    + " application uses " + version + ". Upgrade Spring Boot, or replace the starter with Spring Cloud"
                    + " Consul, which also works with Praetor.");
        }
    }

    private static String jarOf(String file) {
        URL url = SpringBootVersion.class.getResource("/" + file);
        return url == null ? "" : url.toString().replace(file, "");
    }
}
