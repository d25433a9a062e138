package dev.praetor.model.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.Bytes;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A request that an enrolled node has signed with the key of its current certificate.
 *
 * @param certificate the current certificate, as PEM
 * @param csr the signing request of a renewal, or the confirmed step of a CA rotation; otherwise empty
 * @param unixSeconds when the request was signed
 */
@GoStruct("NodeProof")
public record NodeProof(
        String certificate,
        @Key("CSR") String csr,
        long unixSeconds,
        @Nullable Bytes signature) {

    /** Signs a request for one RPC method. No other method accepts it. */
    public static NodeProof sign(String method, String certificate, SigningKey key, String csr, Instant now) {
        NodeProof unsigned = new NodeProof(certificate, csr, now.getEpochSecond(), null);
        return new NodeProof(certificate, csr, unsigned.unixSeconds, Bytes.wrap(key.sign(unsigned.message(method))));
    }

    /** Returns the signed bytes. */
    public byte[] message(String method) {
        return ("praetor node proof\n" + method + "\n" + unixSeconds + "\n" + csr).getBytes(UTF_8);
    }
}
