package dev.praetor.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.client.PraetorClient;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Evaluates an Actuator health group. The group fails exactly if its HTTP endpoint would, so custom statuses and status
 * mappings apply. Actuator is called by name, because its package depends on the version. Thread-safe.
 *
 * <p>A result names components and statuses but no details, which may contain secrets.
 */
final class HealthGroup {

    private static final String DEFAULT_NAME = "readiness";

    private final String name;
    private final Object endpoint;
    private final Object statusMapper;
    private final PraetorClient client;

    /** Shared by all callers, so that an indicator that hangs occupies one thread instead of one per heartbeat. */
    @GuardedBy("this")
    private CompletableFuture<Optional<String>> evaluation = CompletableFuture.completedFuture(Optional.empty());

    /** Has one deadline for all callers. Otherwise a slow group would fail the early ones and pass the late ones. */
    @GuardedBy("this")
    private CompletableFuture<Optional<String>> result = CompletableFuture.completedFuture(Optional.empty());

    private HealthGroup(String name, Object endpoint, Object statusMapper, PraetorClient client) {
        this.name = name;
        this.endpoint = endpoint;
        this.statusMapper = statusMapper;
        this.client = client;
    }

    /**
     * Returns the group to follow, or null if there is none.
     *
     * @param configured the value of {@code praetor.service.health-group}
     * @throws IllegalStateException if the configured group does not exist
     */
    static @Nullable HealthGroup find(ApplicationContext context, PraetorClient client, @Nullable String configured) {
        String name = Objects.requireNonNullElse(configured, DEFAULT_NAME);
        if (name.isBlank()) {
            return null;
        }
        Object endpoint = bean(context, "HealthEndpoint");
        Object groups = bean(context, "HealthEndpointGroups");
        Object group = groups == null ? null : Boot3.call(groups, "get", name);
        if (endpoint != null && group != null) {
            return new HealthGroup(name, endpoint, Boot3.get(group, "getHttpCodeStatusMapper"), client);
        }
        if (configured == null) {
            return null;
        }
        throw new IllegalStateException("praetor.service.health-group is \"" + name + "\", but "
                + (endpoint == null
                        ? "the application has no health endpoint. Add Actuator, and expose the endpoint."
                        : "there is no such group. Set management.endpoint.health.group." + name + ".include."));
    }

    private static @Nullable Object bean(ApplicationContext context, String simpleName) {
        String type =
                (BootVersion.isBefore4() ? Boot3.HEALTH_PACKAGE : "org.springframework.boot.health.actuate.endpoint.")
                        + simpleName;
        return ClassUtils.isPresent(type, HealthGroup.class.getClassLoader())
                ? context.getBeanProvider(Boot3.type(type)).getIfUnique()
                : null;
    }

    /** Returns why the group fails, or empty if it passes. */
    Optional<String> problem(Duration timeout) {
        try {
            return result(timeout).get();
        } catch (ExecutionException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            return describe("threw " + cause.getClass().getName());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return describe("was interrupted");
        }
    }

    private Optional<String> describe(String outcome) {
        return Optional.of("The health group " + name + " " + outcome + ".");
    }

    private synchronized CompletableFuture<Optional<String>> result(Duration timeout) {
        if (evaluation.isDone()) {
            evaluation = client.async(this::evaluate);
            BigDecimal seconds = BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros();
            Optional<String> slow = describe("did not respond within " + seconds.toPlainString() + "s");
            result = evaluation.copy().completeOnTimeout(slow, timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        return result;
    }

    private Optional<String> evaluate() {
        Object health = Boot3.call(endpoint, "healthForPath", (Object) new String[] {name});
        if (health == null || !fails(health)) {
            return Optional.empty();
        }
        List<String> failing = new ArrayList<>();
        addFailing(health, "", failing);
        return describe("is " + Boot3.get(health, "getStatus") + ": " + String.join(", ", failing));
    }

    private boolean fails(Object health) {
        return (Integer) Boot3.get(statusMapper, "getStatusCode", Boot3.get(health, "getStatus")) >= 400;
    }

    /** Names a nested component by its path, such as {@code db/replica}. */
    private void addFailing(Object health, String path, List<String> failing) {
        if (ClassUtils.hasMethod(health.getClass(), "getComponents")
                && Boot3.call(health, "getComponents") instanceof Map<?, ?> components) {
            components.forEach((child, each) -> addFailing(each, (path.isEmpty() ? "" : path + "/") + child, failing));
        } else if (fails(health)) {
            failing.add(path + " is " + Boot3.get(health, "getStatus"));
        }
    }
}
