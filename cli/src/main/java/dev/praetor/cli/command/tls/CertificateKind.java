package dev.praetor.cli.command.tls;

import dev.praetor.base.tls.CertificateUsage;
import java.util.List;

/** The intended user of a certificate. */
enum CertificateKind {
    SERVER("server"),
    CLIENT("client"),
    /** For the CLI, which never acts as a server and so needs no IP address. */
    CLI("cli");

    private final String label;

    CertificateKind(String label) {
        this.label = label;
    }

    /** The kind as it appears in file and host names. */
    String label() {
        return label;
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
