package dev.praetor.model.connect;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the CA's state. As an RPC request, it carries only a new configuration.
 *
 * @param op {@link #SET_ROOTS_AND_CONFIG} in the log
 * @param index the index of the last change to the state that this replaces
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

    public static final String SET_ROOTS_AND_CONFIG = "set-roots-config";
}
