package dev.praetor.agent.local;

import dev.praetor.base.Lists;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckType;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import org.jspecify.annotations.Nullable;

/**
 * A locally registered check.
 *
 * @param check the catalog representation, without indexes
 * @param type how it runs
 * @param token the token for catalog registration; empty for the agent's default
 * @param criticalSinceNanos the monotonic time when its results became critical; {@code null} if they are not critical
 *     or there is no result yet
 */
public record LocalCheck(
        HealthCheck check,
        CheckType type,
        String token,
        Origin origin,
        @Nullable Long criticalSinceNanos) {

    public String id() {
        return check.checkId();
    }

    /** Returns a copy with a new result. */
    public LocalCheck with(String status, String output, @Nullable Long criticalSince) {
        HealthCheck updated =
                HealthCheckBuilder.from(check).status(status).output(output).build();
        return new LocalCheck(updated, type, token, origin, criticalSince);
    }

    /** Returns whether two versions of a check come from the same registration, and so share a runner. */
    @SuppressWarnings("ReferenceEquality") // Identity distinguishes registrations with equal definitions.
    public boolean isSameRegistration(LocalCheck other) {
        return type == other.type;
    }

    /** Returns whether this check represents maintenance mode, and so never runs. */
    public boolean isMaintenance() {
        return check.type().equals(CheckKind.MAINTENANCE.apiName());
    }

    /** Returns whether this check has a service's current name and tags. */
    boolean describes(NodeService service) {
        return check.serviceName().equals(service.service())
                && Lists.orEmpty(check.serviceTags()).equals(Lists.orEmpty(service.tags()));
    }

    /** Returns this check with the name and tags of a service. */
    public LocalCheck describing(NodeService service) {
        if (describes(service)) {
            return this;
        }
        HealthCheck updated = HealthCheckBuilder.from(check)
                .serviceName(service.service())
                .serviceTags(service.tags())
                .build();
        return new LocalCheck(updated, type, token, origin, criticalSinceNanos);
    }

    LocalCheck onNode(String node) {
        return new LocalCheck(
                HealthCheckBuilder.from(check).node(node).build(), type, token, origin, criticalSinceNanos);
    }

    /** Returns a copy that runs through a proxy's listener, or directly if the port is 0. */
    LocalCheck exposedAt(int port) {
        return new LocalCheck(
                HealthCheckBuilder.from(check).exposedPort(port).build(), type, token, origin, criticalSinceNanos);
    }

    /**
     * Returns this check as the replacement of one with the same ID. It keeps the exposed port, and the status and
     * output until the next result (semantics.md 5.10). {@code Status} in the definition applies only to a new check, or
     * to one of another kind. The deregistration timeout starts over, because the failure may be a former process's.
     */
    LocalCheck replacing(@Nullable LocalCheck existing) {
        if (existing == null || (!type.status().isEmpty() && kind() != existing.kind())) {
            return this;
        }
        return with(existing.check.status(), existing.check.output(), null).exposedAt(existing.check.exposedPort());
    }

    public CheckKind kind() {
        return CheckKind.running(type.probe());
    }

    @Override
    public String toString() {
        return "LocalCheck[" + check.checkId() + " " + check.status() + "]";
    }
}
