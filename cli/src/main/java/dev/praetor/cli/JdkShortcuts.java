package dev.praetor.cli;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.security.Security;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Set;

/**
 * Keeps the JDK from searching the class path for services that Praetor does not have. With a startup cache, a command
 * needs none of its jars. One search opens them all, which costs as much as the rest of the command.
 */
final class JdkShortcuts {

    /** The launcher opens this package for commands, but not for agents, which need their jars anyway. */
    private static final String LOADER_PACKAGE = "jdk.internal.loader";

    /** Kerberos, SASL, XML signatures and smart cards. Only an entry with a configuration makes PKCS #11 usable. */
    private static final Set<String> UNUSED_PROVIDERS =
            Set.of("SunJGSS", "SunSASL", "XMLDSig", "SunPCSC", "JdkSASL", "SunPKCS11");

    private JdkShortcuts() {}

    /** Must run before the first use of {@link Security}. */
    static void apply() {
        if (Object.class.getModule().isOpen(LOADER_PACKAGE, JdkShortcuts.class.getModule())
                && Thread.activeCount() == 1) {
            skipResolverSearch();
            try {
                searchWithoutClassPath();
            } catch (ReflectiveOperationException | MalformedURLException _) {
                // A JDK with other internals works as well, only more slowly.
            }
        }
        skipUnusedProviders();
    }

    /** Before it resolves the first host name, the JDK asks the context class loader for another resolver. */
    private static void skipResolverSearch() {
        Thread.currentThread().setContextClassLoader(new ClassLoader(JdkShortcuts.class.getClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.equals("META-INF/services/java.net.spi.InetAddressResolverProvider")
                        ? Collections.emptyEnumeration()
                        : super.getResources(name);
            }
        });
    }

    /**
     * The JDK searches once for a logging backend and once for a handler of HTTP URLs, and every TLS connection triggers
     * both. No setting prevents that, so this runs them while the class path is hidden. Only this thread may be running,
     * and it must load none of our classes meanwhile.
     */
    private static void searchWithoutClassPath() throws ReflectiveOperationException, MalformedURLException {
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        Field classPath = Class.forName(LOADER_PACKAGE + ".BuiltinClassLoader").getDeclaredField("ucp");
        classPath.setAccessible(true);
        Object jars = classPath.get(loader);
        classPath.set(loader, null);
        try {
            // The JDK logs changes to security properties.
            Security.setProperty("praetor.started", "true");
            var _ = System.LoggerFinder.getLoggerFinder();
            var _ = URI.create("http://localhost/").toURL();
        } finally {
            classPath.set(loader, jars);
        }
    }

    /**
     * The bundled runtime lacks most of these providers, so the JDK would look for them in the jars, and would set up
     * Bouncy Castle's on the way. The list cannot have gaps, but the JDK ignores a repeated entry.
     */
    private static void skipUnusedProviders() {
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
