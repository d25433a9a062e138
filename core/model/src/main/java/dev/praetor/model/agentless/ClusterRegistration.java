package dev.praetor.model.agentless;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Registers a cluster-owned instance with its checks, or adds checks to one. Both a request and a log command.
 *
 * @param service null to keep the stored instance
 * @param replaceChecks whether to remove the instance's other checks
 */
@GoStruct("ClusterRegistration")
public record ClusterRegistration(
        String datacenter,
        @Key("ServiceID") String serviceId,
        @Nullable NodeService service,
        @Nullable List<OwnedCheck> checks,
        boolean replaceChecks,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    public List<OwnedCheck> checksOrEmpty() {
        return checks == null ? List.of() : checks;
    }

    /** Returns the catalog rows that this writes. */
    public RegisterRequest toCatalog() {
        return new RegisterRequestBuilder()
                .datacenter(datacenter)
                .node(Agentless.NODE)
                .address(Agentless.ADDRESS)
                .skipNodeUpdate(true)
                .service(service)
                .checks(checksOrEmpty().stream().map(OwnedCheck::check).toList())
                .build();
    }
}
