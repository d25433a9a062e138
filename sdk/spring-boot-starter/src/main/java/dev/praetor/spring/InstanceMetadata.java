package dev.praetor.spring;

import static org.springframework.util.StringUtils.hasText;

import dev.praetor.client.Instance;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The metadata that tells callers how to reach an instance. {@code secure} and {@code zone} are Spring Cloud Consul's
 * keys, so that applications with either library can call each other.
 */
final class InstanceMetadata {

    static final String ZONE_PROPERTY = "spring.cloud.loadbalancer.zone";
    static final String ZONE = "zone";

    /** Spring's usual key is {@code management.port}, but a metadata key cannot contain a dot. */
    static final String MANAGEMENT_PORT = "management-port";

    private static final String SECURE = "secure";

    private InstanceMetadata() {}

    /** Returns the application's metadata. The configured entries take precedence. */
    static Map<String, String> of(Environment environment, Map<String, String> configured) {
        Map<String, String> meta = new LinkedHashMap<>();
        if (servesTls(environment)) {
            meta.put(SECURE, "true");
        }
        String management = environment.getProperty("local.management.port");
        if (management != null && !management.equals(environment.getProperty("local.server.port"))) {
            meta.put(MANAGEMENT_PORT, management);
        }
        String zone = environment.getProperty(ZONE_PROPERTY);
        if (hasText(zone)) {
            meta.put(ZONE, zone);
        }
        meta.putAll(configured);
        return meta;
    }

    /** Any property under {@code server.ssl} enables TLS, unless {@code enabled} is false. */
    private static boolean servesTls(Environment environment) {
        Binder binder = Binder.get(environment);
        return binder.bind("server.ssl.enabled", Boolean.class)
                .orElseGet(() -> binder.bind("server.ssl", Bindable.mapOf(String.class, Object.class))
                        .isBound());
    }

    static boolean isSecure(Instance instance) {
        return Boolean.parseBoolean(instance.meta().get(SECURE));
    }
}
