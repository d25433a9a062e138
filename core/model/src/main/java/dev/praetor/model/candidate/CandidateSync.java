package dev.praetor.model.candidate;

import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;

/**
 * Starts a candidate for a sync, or stores it.
 *
 * @param canaries ignored by a store
 */
@GoStruct("CandidateSync")
public record CandidateSync(
        @Key("ID") String id, List<Canary> canaries, @Inline SyncRequest sync) implements AddressedWrite {

    @Override
    public String datacenter() {
        return sync.datacenter();
    }

    @Override
    public WriteRequest writeRequest() {
        return sync.writeRequest();
    }
}
