package dev.praetor.cli.client;

import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Serves the P-256 operations of a command's TLS handshake from Bouncy Castle. The JDK first builds a table with 60
 * point multiplications, which costs more than the rest of the command. Other curves fall through to the JDK.
 * Thread-safe.
 */
final class P256Provider extends Provider {

    private static final long serialVersionUID = 1;

    P256Provider() {
        super("PraetorP256", "1", "P-256 for short-lived processes");
        register("Signature", "SHA256withECDSA", P256Signature.class, P256Signature::new);
        register("KeyPairGenerator", "EC", P256KeyGenerator.class, P256KeyGenerator::new);
    }

    /** Makes this the preferred provider of the process, unless the CLI is embedded in another application. */
    static void install() {
        if (ClassLoader.getSystemClassLoader().equals(P256Provider.class.getClassLoader())) {
            Security.insertProviderAt(new P256Provider(), 1);
        }
    }

    private <T> void register(String type, String algorithm, Class<T> implementation, Supplier<T> factory) {
        putService(new Service(this, type, algorithm, implementation.getName(), List.of(), Map.of()) {
            @Override
            public Object newInstance(Object parameter) {
                return factory.get();
            }
        });
    }
}
