package dev.praetor.model.connect;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonOnly;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;

/**
 * Requests a certificate.
 *
 * @param csr a PEM-encoded certificate signing request with exactly one SPIFFE ID
 * @param generatedLocally whether this process generated the key and the CSR, so that it need not verify the CSR's
 *     signature. It is in neither encoding, and is therefore false in every request from another process
 */
@GoStruct("CASignRequest")
public record CASignRequest(
        String datacenter,
        @Key("CSR") String csr,
        @Inline WriteRequest writeRequest,
        @JsonOnly @JsonSkip boolean generatedLocally)
        implements AddressedWrite {

    /** Creates a request whose CSR must be verified. */
    public CASignRequest(String datacenter, String csr, WriteRequest writeRequest) {
        this(datacenter, csr, writeRequest, false);
    }
}
