package dev.praetor.base.socket;

import java.security.Security;
import java.util.Properties;

/**
 * Makes the JDK's networking behave like Go's. The settings apply to the whole JVM, and the JDK reads each only once, so
 * only the binary's entry point applies them, before anything else. A server embedded in a test leaves them alone.
 */
public final class JdkNetworking {

    /**
     * The JDK's default is half of this. Go allows four times as much for certificates, but then the targets of a
     * server's concurrent probes could fill its heap.
     */
    static final int MAX_HANDSHAKE_MESSAGE_BYTES = 64 * 1024;

    /** The JDK's defaults are 8 and 10. Go limits only the size of a chain. */
    static final int MAX_CHAIN_LENGTH = 100;

    private JdkNetworking() {}

    /** The operator's system properties take precedence. */
    public static void configure() {
        // A cached address would outlive a failover, and a cached failure would outlive a new record.
        Security.setProperty("networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", "0"));
        Security.setProperty(
                "networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", "0"));
        // A class literal would load the TLS classes for every command.
        Security.setProperty("ssl.SocketFactory.provider", "dev.praetor.base.tls.SystemSocketFactory");
        Properties system = System.getProperties();
        system.putIfAbsent("jdk.tls.maxHandshakeMessageSize", Integer.toString(MAX_HANDSHAKE_MESSAGE_BYTES));
        system.putIfAbsent("jdk.tls.maxCertificateChainLength", Integer.toString(MAX_CHAIN_LENGTH));
    }
}
