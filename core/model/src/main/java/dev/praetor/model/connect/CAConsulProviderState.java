package dev.praetor.model.connect;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * The key and certificates of the built-in provider.
 *
 * @param id a hash of the settings that select the key
 * @param intermediateCert empty in the primary datacenter
 */
@GoStruct("CAConsulProviderState")
public record CAConsulProviderState(
        @Key("ID") String id,
        String privateKey,
        String rootCert,
        String intermediateCert,
        @Inline RaftIndex raftIndex) {

    public CAConsulProviderState at(RaftIndex indexes) {
        return new CAConsulProviderState(id, privateKey, rootCert, intermediateCert, indexes);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "CAConsulProviderState[]";
    }
}
