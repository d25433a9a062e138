package dev.praetor.cli.command.tls;

import dev.praetor.base.tls.CertificateUsage;
import java.util.List;

/** The intended user of a certificate. */
enum CertificateKind {
    SERVER("server"),
    CLIENT("client"),
    /** For the CLI, which never acts as a server and so needs no IP address. */
    CLI("cli");

    private final String word;

    CertificateKind(String word) {
        this.word = word;
    }

    /** The kind as it appears in file and host names. */
    String word() {
        return word;
    }

    /** The extended key usages, in Consul's order. */
    List<CertificateUsage> usages() {
        return switch (this) {
            case SERVER -> List.of(CertificateUsage.SERVER, CertificateUsage.CLIENT);
            case CLIENT -> List.of(CertificateUsage.CLIENT, CertificateUsage.SERVER);
            case CLI -> List.of();
        };
    }
}
