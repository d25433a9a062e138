package dev.praetor.spring;

import static org.springframework.util.StringUtils.hasText;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.client.Check;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Registers the application once it is ready, and reports its availability and its {@link HealthGroup} in a heartbeat
 * check. Thread-safe.
 *
 * <p>An application that stops being ready turns critical instead of deregistering, so that operators still see it and
 * its maintenance mode survives. At shutdown, this runs in the first lifecycle phase: callers stop choosing the instance
 * while the web server still accepts their requests.
 */
final class Registrar implements ApplicationListener<AvailabilityChangeEvent<?>>, SmartLifecycle {

    private static final Log LOG = LogFactory.getLog(Registrar.class);
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "[::]", "::0", "0:0:0:0:0:0:0:0");

    private final ConfigurableApplicationContext context;
    private final PraetorClient client;
    private final PraetorProperties.Service settings;
    private final AddedProperties.Service added;
    private final ConfigReports reports;

    private volatile boolean running;
    private volatile boolean ready;
    private volatile boolean broken;

    @GuardedBy("this")
    private @Nullable Registration registration;

    Registrar(
            ConfigurableApplicationContext context,
            PraetorClient client,
            PraetorProperties.Service settings,
            AddedProperties.Service added,
            ConfigReports reports) {
        this.context = context;
        this.client = client;
        this.settings = settings;
        this.added = added;
        this.reports = reports;
    }

    @Override
    public synchronized void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        // Events of child contexts, such as the management server's, arrive here too.
        if (event.getSource() instanceof ApplicationContext source && !source.equals(context)) {
            return;
        }
        if (event.getState() instanceof ReadinessState state) {
            ready = state == ReadinessState.ACCEPTING_TRAFFIC;
        } else if (event.getState() instanceof LivenessState state) {
            broken = state == LivenessState.BROKEN;
        }
        update();
    }

    /** A rejected registration throws, which fails the start. During an outage the client keeps trying instead. */
    @GuardedBy("this")
    private void update() {
        if (registration != null) {
            registration.sendHeartbeat();
        } else if (running && ready) {
            Service service = service(context.getEnvironment());
            if (service != null) {
                registration = client.services().register(service);
                LOG.info("This instance of " + service.name() + " has the service ID " + registration.id());
                reports.setServiceId(registration.id());
            }
        }
    }

    /** Returns null for an application that offers no service, such as a batch job. */
    private @Nullable Service service(Environment environment) {
        Integer configured = configuredPort(context.getEnvironment());
        Integer port = configured != null ? configured : environment.getProperty("local.server.port", Integer.class);
        boolean listens = port != null && port > 0;
        String name = settings.name();
        if (!hasText(name) && listens) {
            name = environment.getProperty("spring.application.name");
        }
        if (!hasText(name)) {
            if (listens) {
                LOG.warn("Not registering, because the application has no name. Set spring.application.name, or set"
                        + " praetor.service.register to false.");
            }
            return null;
        }
        HealthGroup group = HealthGroup.find(context, client, added.healthGroup());
        Service service = Service.named(name)
                .check(Check.heartbeatUnless(() -> problem(group))
                        .named("readiness")
                        .every(settings.heartbeat()));
        String id = settings.id();
        service = hasText(id) ? service.id(id) : service;
        service = port != null && (listens || configured != null) ? service.port(port) : service;
        service = service.address(address(environment));
        for (String tag : settings.tags()) {
            service = service.tag(tag);
        }
        for (Map.Entry<String, String> entry :
                InstanceMetadata.of(environment, settings.meta()).entrySet()) {
            service = service.meta(entry.getKey(), entry.getValue());
        }
        return service;
    }

    /**
     * Runs before each heartbeat. The check expires three intervals after the previous heartbeat, so two remain. A slow
     * group gets one and a half, which leaves time to report the reason. After an expiry, the status would not change
     * again, and the catalog would show "TTL expired" for minutes.
     */
    private Optional<String> problem(@Nullable HealthGroup group) {
        Optional<String> health = group == null || unavailability().isPresent()
                ? unavailability()
                : group.problem(settings.heartbeat().multipliedBy(3).dividedBy(2));
        // The state may have changed meanwhile, and this report may arrive after the one for that change.
        return unavailability().or(() -> health);
    }

    private Optional<String> unavailability() {
        if (broken) {
            return Optional.of("The liveness state is BROKEN.");
        }
        return ready ? Optional.empty() : Optional.of("The readiness state is REFUSING_TRAFFIC.");
    }

    /**
     * For a Service named {@code praetor}, Kubernetes sets {@code PRAETOR_PORT} and {@code PRAETOR_SERVICE_PORT} in every
     * pod of the namespace. Spring reads the second as {@code praetor.service.port}, but it is the servers' port. For a
     * Service named {@code praetor-service}, it is a URL.
     */
    static @Nullable Integer configuredPort(ConfigurableEnvironment environment) {
        MutablePropertySources sources = new MutablePropertySources(environment.getPropertySources());
        PropertySource<?> variables = sources.get(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        if (variables != null
                && variables.getProperty("PRAETOR_SERVICE_PORT") instanceof String port
                && (UnrelatedVariables.isServiceLink(port)
                        || String.valueOf(variables.getProperty("PRAETOR_PORT")).endsWith(":" + port))) {
            sources.remove(variables.getName());
        }
        return new Binder(
                        ConfigurationPropertySources.from(sources),
                        new PropertySourcesPlaceholdersResolver(environment))
                .bind("praetor.service.port", Integer.class)
                .orElse(null);
    }

    /** Without an address, a local agent uses its own and a server uses the one that the request came from. */
    private String address(Environment environment) {
        String configured = settings.address();
        if (hasText(configured)) {
            return configured;
        }
        String bound = environment.getProperty("server.address", "");
        return WILDCARDS.contains(bound) ? "" : bound;
    }

    /** Spring's tests also stop and start an application that they have cached. */
    @Override
    public synchronized void start() {
        running = true;
        update();
    }

    @Override
    public void stop() {
        if (deregister() && context.isClosed()) {
            try {
                Thread.sleep(Math.max(0, settings.drain().toMillis()));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized boolean deregister() {
        running = false;
        if (registration == null) {
            return false;
        }
        reports.setServiceId(null);
        registration.close();
        registration = null;
        return true;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
