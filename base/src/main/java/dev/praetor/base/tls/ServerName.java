package dev.praetor.base.tls;

import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

/** Configures SNI and hostname verification in the JDK. Stateless. */
public final class ServerName {

    private ServerName() {}

    /**
     * Sets the SNI name and optionally enables the JDK's hostname verification.
     *
     * @param parameters modified in place
     * @param name the name or address that the connection was created for
     * @param verify whether the certificate must match the name
     */
    public static void configure(SSLParameters parameters, String name, boolean verify) {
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

    private static boolean isValidSni(String name) {
        try {
            return !new SNIHostName(name).getAsciiName().endsWith(".");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
