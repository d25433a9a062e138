package dev.praetor.agent.local;

import dev.praetor.agent.definition.KindRules;
import dev.praetor.agent.definition.MetadataRules;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.check.CheckRules;
import dev.praetor.check.CheckType;
import dev.praetor.model.catalog.CatalogRules;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.Weights;
import dev.praetor.state.catalog.CatalogLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates service definitions, with Consul's messages and order (http-api.md row 61). Pure. */
public final class ServiceRules {

    private static final int MAX_WEIGHT = 65_535;

    private ServiceRules() {}

    /**
     * Validates the name and address, which happens before the permission check. Returns the error, or {@code null}.
     */
    public static @Nullable String firstViolation(ServiceDefinition definition) {
        if (definition.name().isEmpty()) {
            return "Missing service name";
        }
        return CatalogRules.addressViolation(definition.address());
    }

    /** Returns the complete error message for an invalid definition, or {@code null}. */
    public static @Nullable String violation(ServiceDefinition definition) {
        String first = firstViolation(definition);
        if (first != null) {
            return first;
        }
        String weights = weightsViolation(definition.weights());
        if (weights != null) {
            return "Invalid Weights: " + weights;
        }
        String meta = MetadataRules.serviceViolation(definition.kind(), definition.meta());
        if (meta != null) {
            return "Invalid Service Meta: " + meta;
        }
        List<String> kindErrors = new ArrayList<>(KindRules.violations(definition));
        ServiceDefinition sidecar = definition.sidecar();
        if (sidecar != null && !sidecar.id().isEmpty()) {
            kindErrors.add("A SidecarService cannot specify an ID as this is managed by the agent");
        }
        if (sidecar != null && sidecar.sidecar() != null) {
            kindErrors.add("A SidecarService cannot have a nested SidecarService");
        }
        if (!kindErrors.isEmpty()) {
            return "Validation failed: " + combined(kindErrors);
        }
        String checks = checksViolation(definition.allChecks(), "Invalid check: ");
        return checks != null || sidecar == null
                ? checks
                : checksViolation(sidecar.allChecks(), "Invalid check in sidecar_service: ");
    }

    /** Validates the result of {@link Sidecars#of}. Returns the complete error message, or {@code null}. */
    public static @Nullable String sidecarViolation(ServiceDefinition sidecar) {
        String fieldError = Stream.of(
                        firstViolation(sidecar),
                        weightsViolation(sidecar.weights()),
                        MetadataRules.violation(sidecar.meta()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (fieldError != null) {
            return "Invalid SidecarService: " + fieldError;
        }
        List<String> kindErrors = KindRules.violations(sidecar);
        return kindErrors.isEmpty() ? null : "Failed Validation: " + combined(kindErrors);
    }

    /**
     * Returns a service and its sidecar if the servers would reject them on this node. This is the last rule for an API
     * registration, and the reason to skip a configured one.
     */
    public static List<RejectedEntry> rejections(String node, ServiceDefinition definition) {
        return Stream.concat(Stream.of(definition), Stream.ofNullable(Sidecars.of(definition)))
                .flatMap(each -> Stream.ofNullable(rejection(
                        node, Conversions.service(each), each.allChecks().size())))
                .toList();
    }

    static @Nullable RejectedEntry rejection(String node, NodeService service, int checks) {
        String reason = CatalogRules.violation(service);
        if (reason == null) {
            reason = CatalogLimits.violation(node, service, checks);
        }
        return reason == null ? null : new RejectedEntry("service " + service.id(), service.service(), reason);
    }

    private static @Nullable String weightsViolation(@Nullable Weights weights) {
        if (weights == null) {
            return null;
        }
        if (weights.passing() < 1) {
            return "Passing must be greater than 0";
        }
        if (weights.warning() < 0) {
            return "Warning must be greater or equal than 0";
        }
        if (weights.passing() > MAX_WEIGHT || weights.warning() > MAX_WEIGHT) {
            return "DNS Weight must be between 0 and " + MAX_WEIGHT;
        }
        return null;
    }

    private static @Nullable String checksViolation(List<CheckType> checks, String prefix) {
        for (CheckType check : checks) {
            String violation = CheckRules.violation(check);
            if (violation != null) {
                return prefix + violation;
            }
        }
        for (CheckType check : checks) {
            if (!CheckRules.isStatus(check.status())) {
                return "Status for checks must 'passing', 'warning', 'critical'";
            }
        }
        return null;
    }

    /** Formats several errors as Consul does. */
    static String combined(List<String> errors) {
        StringBuilder message = new StringBuilder();
        message.append(errors.size()).append(errors.size() == 1 ? " error occurred:" : " errors occurred:");
        for (String error : errors) {
            message.append("\n\t* ").append(error);
        }
        return message.append("\n\n").toString();
    }
}
