package dev.praetor.cli.command.tls;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.tls.CaFiles;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContent;
import dev.praetor.base.tls.CertificateContentBuilder;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsException;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.net.InetAddress;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * {@code tls cert create}: creates a certificate for a server, a client agent or the CLI, signed by the cluster's CA.
 */
public final class TlsCertCreateCommand implements Command {

    /** How many numeric suffixes to try when looking for an unused file name. */
    private static final int MAX_FILE_NUMBER = 10_000;

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<Boolean> server = flags.bool("server", "Creates a certificate for a server agent.");
    private final Setting<Boolean> client = flags.bool("client", "Creates a certificate for a client agent.");
    private final Setting<Boolean> cli = flags.bool("cli", "Creates a certificate for the command-line interface.");
    private final Setting<Long> days = flags.integer("days", 365, "Number of days for which the certificate is valid.");
    private final Setting<String> datacenter = flags.string("dc", "dc1", "Datacenter of the agent.");
    private final Setting<String> domain = flags.string("domain", "consul", "Domain of the cluster.");
    private final Setting<String> node =
            flags.string("node", "", "Node name of the server. Adds the DNS name <node>.server.<datacenter>.<domain>.");
    private final Setting<String> caFile =
            flags.string("ca", "", "CA certificate file. The default is <domain>-agent-ca.pem.");
    private final Setting<String> caKeyFile =
            flags.string("key", "", "CA key file. The default is <domain>-agent-ca-key.pem.");
    private final Setting<List<String>> names =
            flags.list("additional-dnsname", "DNS name to include in addition to localhost. May be repeated.");
    private final Setting<List<String>> addresses =
            flags.list("additional-ipaddress", "IP address to include in addition to 127.0.0.1. May be repeated.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        CommandSetup.parseWithRepeatedError(arguments, flags, terminal);
        CertificateKind kind = kind();
        if (kind == null) {
            return terminal.fail("Please provide either -server, -client, or -cli");
        }
        if (!node.get().isEmpty() && kind != CertificateKind.SERVER) {
            return terminal.fail("-node requires -server");
        }
        try {
            create(kind, terminal);
            return 0;
        } catch (TlsException e) {
            return terminal.fail(e.getMessage());
        }
    }

    private @Nullable CertificateKind kind() {
        List<CertificateKind> selected = new ArrayList<>();
        if (server.get()) {
            selected.add(CertificateKind.SERVER);
        }
        if (client.get()) {
            selected.add(CertificateKind.CLIENT);
        }
        if (cli.get()) {
            selected.add(CertificateKind.CLI);
        }
        return selected.size() == 1 ? selected.getFirst() : null;
    }

    private void create(CertificateKind kind, Terminal terminal) throws TlsException {
        String baseName = freeName(datacenter.get() + "-" + kind.label() + "-" + domain.get());
        String certificates = caFile.get().isEmpty() ? domain.get() + "-agent-ca.pem" : caFile.get();
        String key = caKeyFile.get().isEmpty() ? domain.get() + "-agent-ca-key.pem" : caKeyFile.get();
        byte[] certificateBytes = read(certificates, "Error reading CA: ");
        byte[] keyBytes = read(key, "Error reading CA key: ");
        if (kind == CertificateKind.SERVER) {
            terminal.out().println("""
                ==> WARNING: Anyone who has this certificate and its key can act as a server
                    and read all cluster data, ACL tokens and CA keys included.
                    Copy the key only to the server that will use it.\
                """);
        }
        terminal.out().println("==> Using " + certificates + " and " + key);
        CaFiles files = CaFiles.of(certificateBytes, keyBytes);
        KeyPair keys = CertificateAuthority.newKeys();
        CertificateContent content = content(kind);
        X509Certificate certificate;
        try {
            certificate = files.authority().sign(content, CertificateAuthority.newSerial(), keys.getPublic());
        } catch (TlsException e) {
            throw new TlsException("failed to create certificate: " + e.getMessage(), e);
        }
        String rejection = files.rejection(certificate);
        if (rejection != null) {
            throw new TlsException(rejection);
        }
        NewFiles.writeCertificate(baseName + ".pem", PemText.of(certificate));
        terminal.out().println("==> Saved " + baseName + ".pem");
        NewFiles.writeKey(baseName + "-key.pem", PemText.ofPrivate(keys));
        terminal.out().println("==> Saved " + baseName + "-key.pem");
    }

    private static String freeName(String prefix) throws TlsException {
        for (int number = 0; number < MAX_FILE_NUMBER; number++) {
            String name = prefix + "-" + number;
            if (!NewFiles.exists(name + ".pem") && !NewFiles.exists(name + "-key.pem")) {
                return name;
            }
        }
        throw new TlsException("Could not find a filename that doesn't already exist");
    }

    private static byte[] read(String file, String context) throws TlsException {
        try {
            return CaFiles.read(file);
        } catch (TlsException e) {
            throw new TlsException(context + e.getMessage(), e);
        }
    }

    private CertificateContent content(CertificateKind kind) throws TlsException {
        String name = kind.label() + "." + datacenter.get() + "." + domain.get();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        X500Principal subject = new X500Principal("CN=" + Rdn.escapeValue(name));
        Instant end;
        try {
            end = Validity.end(now, days.get());
        } catch (TlsException e) {
            throw new TlsException("failed to create certificate: " + e.getMessage(), e);
        }
        CertificateContentBuilder content = new CertificateContentBuilder(subject, now, end);
        names.get().stream().filter(each -> !each.isEmpty()).forEach(content::dnsName);
        if (!node.get().isEmpty()) {
            content.dnsName(node.get() + "." + name);
        }
        content.dnsName(name).dnsName("localhost");
        for (String each : addresses.get()) {
            if (!each.isEmpty()) {
                content.address(address(each));
            }
        }
        if (kind != CertificateKind.CLI) {
            content.address(address("127.0.0.1"));
        }
        kind.usages().forEach(content::usage);
        return content.build();
    }

    private static InetAddress address(String text) throws TlsException {
        InetAddress address = GoAddress.parse(text);
        if (address == null) {
            throw new TlsException("failed to parse certificate");
        }
        return address;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor tls cert create [options]

              Creates a private key and a certificate signed by the CA from "praetor tls ca
              create". Pass exactly one of -server, -client and -cli.

                  $ praetor tls cert create -server
                  $ praetor tls cert create -client
                  ==> Using consul-agent-ca.pem and consul-agent-ca-key.pem
                  ==> Saved dc1-client-consul-0.pem
                  ==> Saved dc1-client-consul-0-key.pem\
            """, new FlagSet(), flags);
    }
}
