package dev.praetor.base.tls;

import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;

/** Configures SNI and hostname verification in the JDK. Stateless. */
public final class ServerName {

    private static final String DISABLED_EXTENSIONS = "jdk.tls.server.disableExtensions";

    private ServerName() {}

    /**
     * Sets the SNI name and optionally enables the JDK's hostname verification. As in Go, a name with underscores is
     * sent too, because it may select a route or certificate.
     *
     * @param parameters modified in place
     * @param name the name or address that the connection was created for
     * @param verify whether the certificate must match the name
     */
    public static void configure(SSLParameters parameters, String name, boolean verify) {
        configureIfValid(parameters, name, verify);
        if (!CertificateRules.isAddress(name) && !name.isEmpty() && !name.equals(".") && !isValidSni(name)) {
            byte[] encoded =
                    (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).getBytes(StandardCharsets.UTF_8);
            parameters.setServerNames(List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, encoded) {}));
        }
    }

    /** Like {@link #configure}, but omits a name that the JDK's servers reject. For servers that ignore the name. */
    static void configureIfValid(SSLParameters parameters, String name, boolean verify) {
        boolean address = CertificateRules.isAddress(name);
        boolean sendSni = !address && isValidSni(name);
        if (sendSni) {
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        if (verify && (address || sendSni)) {
            // The JDK cannot verify other names, such as those with underscores, so only ServerTrust checks them.
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
    }

    /**
     * Makes all of the JDK's TLS servers in this process ignore SNI, because they reject the names with underscores
     * that Consul sends. Has no effect after the first handshake.
     */
    public static void ignoreInServers() {
        String disabled = System.getProperty(DISABLED_EXTENSIONS, "");
        System.setProperty(DISABLED_EXTENSIONS, disabled.isEmpty() ? "server_name" : disabled + ",server_name");
    }

    static boolean isValidSni(String name) {
        try {
            return !new SNIHostName(name).getAsciiName().endsWith(".");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
