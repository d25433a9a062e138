package dev.praetor.model.connect;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes the CA's state. As an RPC request, it carries only a new configuration.
 *
 * @param op one of the constants
 * @param index the index that the roots must still have
 */
@GoStruct("CARequest")
public record CARequest(
        String op,
        String datacenter,
        @Unsigned long index,
        @Nullable List<CARoot> roots,
        @Nullable CAConfiguration config,
        @Nullable CAConsulProviderState providerState,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    public static final String SET_ROOTS = "set-roots";
    public static final String SET_CONFIG = "set-config";
    public static final String SET_ROOTS_AND_CONFIG = "set-roots-config";
    public static final String SET_PROVIDER_STATE = "set-provider-state";
    public static final String DELETE_PROVIDER_STATE = "delete-provider-state";
}
