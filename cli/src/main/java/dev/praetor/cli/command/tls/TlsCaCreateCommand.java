package dev.praetor.cli.command.tls;

import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContentBuilder;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsException;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** {@code tls ca create}: creates a CA for signing agent certificates. */
public final class TlsCaCreateCommand implements Command {

    private static final int DEFAULT_DAYS = 365;

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<Long> days = flags.integer("days", 1825, "Number of days for which the CA is valid.");
    private final Setting<String> domain = flags.string(
            "domain",
            "consul",
            "Domain of the cluster. Used in the file names and, with -name-constraint, as a permitted domain.");
    private final Setting<String> commonName = flags.string(
            "common-name",
            "",
            "Common name of the CA. The default is \"Consul Agent CA\" followed by the serial number.");
    private final Setting<String> cluster = flags.string(
            "cluster-id", "", "Cluster ID, which is combined with the domain into a SPIFFE ID in the certificate.");
    private final Setting<Boolean> constrained = flags.bool(
            "name-constraint",
            "Restricts the CA to signing for localhost, the cluster's domain and any "
                    + "-additional-name-constraint. Include the host name of the web UI if it is in another domain.");
    private final Setting<List<String>> domains = flags.list(
            "additional-name-constraint",
            "Additional domain that the CA may sign for. Requires -name-constraint. May be repeated.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        CommandSetup.parseWithRepeatedError(arguments, flags, terminal);
        String certificateFile = domain.get() + "-agent-ca.pem";
        String keyFile = domain.get() + "-agent-ca-key.pem";
        for (String file : List.of(certificateFile, keyFile)) {
            if (NewFiles.exists(file)) {
                return terminal.fail(file + " already exists.");
            }
        }
        KeyPair keys = CertificateAuthority.newKeys();
        X509Certificate certificate;
        try {
            certificate = sign(keys);
        } catch (TlsException e) {
            return terminal.fail("error generating CA certificate: " + e.getMessage());
        }
        try {
            NewFiles.writeCertificate(certificateFile, PemText.of(certificate));
            terminal.out().println("==> Saved " + certificateFile);
            NewFiles.writeKey(keyFile, PemText.ofPrivate(keys));
            terminal.out().println("==> Saved " + keyFile);
        } catch (TlsException e) {
            return terminal.fail(e.getMessage());
        }
        return 0;
    }

    private X509Certificate sign(KeyPair keys) throws TlsException {
        BigInteger serial = CertificateAuthority.newSerial();
        String subjectName = commonName.get().isEmpty() ? "Consul Agent CA " + serial : commonName.get();
        X500Principal name = new X500Principal("CN=" + Rdn.escapeValue(subjectName) + ",O=Praetor");
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        long validDays = days.get() == 0 ? DEFAULT_DAYS : days.get();
        CertificateContentBuilder content =
                new CertificateContentBuilder(name, now, Validity.end(now, validDays)).authority();
        if (!cluster.get().isEmpty()) {
            content.uri("spiffe://" + escaped(cluster.get()) + "." + escaped(domain.get()));
        }
        if (constrained.get()) {
            // An empty constraint would permit every name.
            domains.get().stream().filter(each -> !each.isEmpty()).forEach(content::permittedDomain);
            content.permittedDomain(domain.get()).permittedDomain("localhost");
        }
        return CertificateAuthority.of(name, keys).sign(content.build(), serial, keys.getPublic());
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor tls ca create [options]

              Creates a certificate authority (CA) for signing agent certificates.
              Distribute the CA certificate to all agents, and keep the key in a safe place.

                  $ praetor tls ca create
                  ==> Saved consul-agent-ca.pem
                  ==> Saved consul-agent-ca-key.pem\
            """, new FlagSet(), flags);
    }
}
