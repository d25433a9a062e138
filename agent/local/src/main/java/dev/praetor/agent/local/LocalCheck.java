package dev.praetor.agent.local;

import dev.praetor.base.Lists;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.Suspicions;
import org.jspecify.annotations.Nullable;

/**
 * A locally registered check.
 *
 * @param check the catalog representation, without indexes
 * @param type how it runs
 * @param token the token for catalog registration; empty for the agent's default
 * @param criticalSinceNanos the monotonic time when its results became critical; {@code null} if they are not critical
 *     or there is no result yet. An early pass leaves it set
 * @param suspicion why it is suspect, or {@code null} if it is not
 */
public record LocalCheck(
        HealthCheck check,
        CheckType type,
        String token,
        Origin origin,
        @Nullable Long criticalSinceNanos,
        @Nullable String suspicion) {

    public LocalCheck(
            HealthCheck check, CheckType type, String token, Origin origin, @Nullable Long criticalSinceNanos) {
        this(check, type, token, origin, criticalSinceNanos, null);
    }

    public String id() {
        return check.checkId();
    }

    /** Returns a copy with a new result. */
    public LocalCheck with(String status, String output, @Nullable Long criticalSince) {
        HealthCheck updated =
                HealthCheckBuilder.from(check).status(status).output(output).build();
        return new LocalCheck(updated, type, token, origin, criticalSince, updated.isCritical() ? null : suspicion);
    }

    /** Returns a copy that is suspect for a reason, or not suspect if that is null. A critical check is never suspect. */
    public LocalCheck suspect(@Nullable String reason) {
        return new LocalCheck(check, type, token, origin, criticalSinceNanos, check.isCritical() ? null : reason);
    }

    /** Returns the check that marks this one as suspect, or {@code null} if it is not suspect. */
    @Nullable
    LocalCheck mark() {
        return suspicion == null
                ? null
                : new LocalCheck(Suspicions.of(check, suspicion), CheckTypeCodec.ZERO, token, origin, null);
    }

    LocalCheck as(HealthCheck updated) {
        return new LocalCheck(updated, type, token, origin, criticalSinceNanos, suspicion);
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
        return as(HealthCheckBuilder.from(check)
                .serviceName(service.service())
                .serviceTags(service.tags())
                .build());
    }

    LocalCheck onNode(String node) {
        return as(HealthCheckBuilder.from(check).node(node).build());
    }

    /** Returns a copy that runs through a proxy's listener, or directly if the port is 0. */
    LocalCheck exposedAt(int port) {
        return as(HealthCheckBuilder.from(check).exposedPort(port).build());
    }

    /**
     * Returns this check as the replacement of one with the same ID. It keeps the exposed port, and the status and
     * output until the next result (semantics.md 5.10). {@code Status} in the definition applies only to a new check, or
     * to one of another kind. The deregistration timeout starts over, because the failure may be a former process's.
     * It stays suspect if it has the same target, because a restarted program often registers before it listens.
     */
    LocalCheck replacing(@Nullable LocalCheck existing) {
        if (existing == null || (!type.status().isEmpty() && kind() != existing.kind())) {
            return this;
        }
        return with(existing.check.status(), existing.check.output(), null)
                .exposedAt(existing.check.exposedPort())
                .suspect(type.probe().hasSameTarget(existing.type.probe()) ? existing.suspicion : null);
    }

    public CheckKind kind() {
        return CheckKind.running(type.probe());
    }

    @Override
    public String toString() {
        return "LocalCheck[" + check.checkId() + " " + check.status() + "]";
    }
}
