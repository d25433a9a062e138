package dev.praetor.model.recovery;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts a recovery from lost quorum.
 *
 * @param lost the IDs of the lost servers, which must match the plan
 * @param forwarded whether another survivor passed the request on, so that it is not passed on again
 */
@GoStruct("RecoveryRequest")
public record RecoveryRequest(
        String datacenter,
        @Nullable List<String> lost,
        boolean forwarded,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
