package dev.praetor.cli;

import java.security.Security;
import java.util.Set;

/** Keeps the JDK from loading security providers that Praetor does not use. */
final class SecurityProviders {

    /** Kerberos, SASL, XML signatures and smart cards. Only an entry with a configuration makes PKCS #11 usable. */
    private static final Set<String> UNUSED_PROVIDERS =
            Set.of("SunJGSS", "SunSASL", "XMLDSig", "SunPCSC", "JdkSASL", "SunPKCS11");

    private SecurityProviders() {}

    /**
     * The bundled runtime lacks most of these providers, so the JDK would look for them in the jars, and would set up
     * Bouncy Castle's on the way. The list cannot have gaps, but the JDK ignores a repeated entry. Must run before
     * the first use of a provider.
     */
    static void skipUnused() {
        String first = Security.getProperty("security.provider.1");
        for (int position = 2; ; position++) {
            String property = "security.provider." + position;
            String provider = Security.getProperty(property);
            if (first == null || provider == null) {
                return;
            }
            if (UNUSED_PROVIDERS.contains(provider)) {
                Security.setProperty(property, first);
            }
        }
    }
}
