package dev.praetor.model.connect;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client agent's first certificate.
 *
 * @param manualCaRoots the CAs in the server's {@code ca_file} or {@code ca_path}, as PEM
 * @param gossipKey unused
 * @param verifyServerHostname whether the agent must verify the names of servers
 */
@GoStruct("SignedResponse")
public record SignedResponse(
        IssuedCert issuedCert,
        @Key("ConnectCARoots") IndexedCARoots connectCaRoots,
        @Key("ManualCARoots") @Nullable List<String> manualCaRoots,
        String gossipKey,
        boolean verifyServerHostname) {}
