package dev.praetor.cli.client;

import dev.praetor.base.tls.TlsException;
import java.security.cert.X509Certificate;
import java.util.List;

/** The CAs that commands trust when no CA file is given. */
final class SystemAuthorities {

    private SystemAuthorities() {}

    static List<X509Certificate> load() throws TlsException {
        return dev.praetor.base.tls.SystemAuthorities.of(System.getenv()).load();
    }
}
