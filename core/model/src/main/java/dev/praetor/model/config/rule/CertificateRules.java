package dev.praetor.model.config.rule;

import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsException;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntry;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import java.nio.charset.StandardCharsets;
import java.security.interfaces.RSAKey;

/** Rules for {@code inline-certificate} and {@code file-system-certificate}. */
final class CertificateRules {

    private static final int MIN_KEY_LENGTH = 2048;

    private CertificateRules() {}

    static InlineCertificateConfigEntry validate(InlineCertificateConfigEntry entry) {
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        EntryValidation.require(PemText.isPem(entry.privateKey()), "failed to parse private key PEM");
        EntryValidation.require(PemText.isPem(entry.certificate()), "failed to parse certificate PEM");
        Identity identity;
        try {
            identity = Identity.of(
                    entry.certificate().getBytes(StandardCharsets.UTF_8),
                    entry.privateKey().getBytes(StandardCharsets.UTF_8));
        } catch (TlsException e) {
            String message = String.valueOf(e.getMessage());
            throw new EntryException(
                    message.startsWith("x509: ") ? "failed to parse certificate: " + message : message);
        }
        EntryValidation.require(
                !(identity.key() instanceof RSAKey key) || key.getModulus().bitLength() >= MIN_KEY_LENGTH,
                "key length must be at least 2048 bits");
        return entry;
    }

    /** The files are on the gateway hosts and need not exist yet. */
    static FileSystemCertificateConfigEntry validate(FileSystemCertificateConfigEntry entry) {
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        return entry;
    }
}
