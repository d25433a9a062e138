package dev.praetor.spring;

import dev.praetor.client.Instance;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Gives Spring Cloud the healthy instances that the {@code praetor.discovery} properties select. Thread-safe. */
final class PraetorDiscoveryClient implements DiscoveryClient {

    private final WatchedCatalog catalog;

    PraetorDiscoveryClient(WatchedCatalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public String description() {
        return "Praetor";
    }

    /** Instances that the application lists in its properties take precedence. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public List<ServiceInstance> getInstances(String service) {
        return catalog.instances(service).stream()
                .<ServiceInstance>map(instance -> new Discovered(service, instance))
                .toList();
    }

    @Override
    public List<String> getServices() {
        return catalog.names();
    }

    /** Never fails, because Spring Cloud would mark the application down during an outage of Praetor. */
    @Override
    public void probe() {}

    private static final class Discovered extends DefaultServiceInstance {
        private final Instance instance;

        Discovered(String service, Instance instance) {
            super(
                    instance.id(),
                    service,
                    instance.host(),
                    instance.port(),
                    InstanceMetadata.isSecure(instance),
                    metadata(instance));
            this.instance = instance;
        }

        /** Adds the keys that Spring's libraries read: Spring Boot Admin the first, and LoadBalancer the second. */
        private static Map<String, String> metadata(Instance instance) {
            Map<String, String> metadata = new LinkedHashMap<>(instance.meta());
            String management = metadata.get(InstanceMetadata.MANAGEMENT_PORT);
            if (management != null) {
                metadata.put("management.port", management);
            }
            metadata.putIfAbsent("weight", Integer.toString(instance.weight()));
            return metadata;
        }

        /** Unlike the inherited method, this puts an IPv6 address in brackets. */
        @Override
        public URI getUri() {
            return instance.uri(isSecure() ? "https" : "http", "");
        }
    }
}
