package dev.praetor.agent.sync;

import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.model.catalog.Endpoints;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One write to the catalog. */
sealed interface SyncStep {

    /** The node's own record. */
    record PushNode() implements SyncStep {}

    /** A service, with those of its checks that are to be pushed too and have the same token. */
    record PushService(LocalService service, List<LocalCheck> checks) implements SyncStep {}

    record PushCheck(LocalCheck check) implements SyncStep {}

    record DropService(String id) implements SyncStep {}

    record DropCheck(String id) implements SyncStep {}

    /**
     * The health of an instance or of the node, without any definition.
     *
     * @param service null for the node
     */
    record ReportHealth(@Nullable LocalService service, List<LocalCheck> checks) implements SyncStep {

        String serviceId() {
            return service == null ? "" : service.id();
        }

        /** Equal for two reports if the second adds nothing but a newer output. */
        List<Object> summary() {
            List<Object> values = new ArrayList<>();
            if (service != null) {
                values.add(Endpoints.of(service.service()));
            }
            for (LocalCheck each : checks) {
                values.add(List.of(
                        each.id(), each.check().status(), each.check().output().isEmpty()));
            }
            return values;
        }
    }
}
