package dev.praetor.model.connect;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Requests a certificate.
 *
 * @param csr a PEM-encoded certificate signing request with exactly one SPIFFE ID
 */
@GoStruct("CASignRequest")
public record CASignRequest(
        String datacenter, @Key("CSR") String csr, @Inline WriteRequest writeRequest) implements AddressedWrite {}
