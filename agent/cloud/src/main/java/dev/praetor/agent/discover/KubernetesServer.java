package dev.praetor.agent.discover;

import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TrustAll;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes API server and the credentials for it.
 *
 * @param serverName the name in its certificate; empty for the URL's host
 * @param authorization the value of the {@code Authorization} header, or empty
 */
record KubernetesServer(String url, SSLSocketFactory tls, String serverName, String authorization) {

    /** Uses the service account of the pod that this agent runs in. */
    static KubernetesServer inCluster(CloudApi api) throws IOException {
        CloudEnvironment environment = api.environment();
        String host = environment.variable("KUBERNETES_SERVICE_HOST");
        String port = environment.variable("KUBERNETES_SERVICE_PORT");
        if (host.isEmpty() || port.isEmpty()) {
            throw new IOException("no kubeconfig was found, and the agent is not running in a pod; set kubeconfig");
        }
        return new KubernetesServer(
                "https://" + GoHostPort.join(host, port),
                tls(CloudApi.readFile(environment.serviceAccount().resolve("ca.crt")), false, null, environment),
                "",
                "Bearer " + api.readSecret(environment.serviceAccount().resolve("token")));
    }

    /** Trusts the PEM certificates in {@code ca}, or the system's CAs if it is empty. */
    static SSLSocketFactory tls(
            byte[] ca, boolean skipVerify, @Nullable Identity identity, CloudEnvironment environment)
            throws IOException {
        try {
            X509ExtendedTrustManager trust = skipVerify ? new TrustAll() : ServerTrust.of(trusted(ca, environment));
            return TlsContexts.with(identity, trust).getSocketFactory();
        } catch (TlsException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private static List<X509Certificate> trusted(byte[] ca, CloudEnvironment environment) throws TlsException {
        List<X509Certificate> trusted =
                ca.length == 0 ? SystemCas.of(environment.variables()).load() : CaCertificates.certificates(ca);
        if (trusted.isEmpty()) {
            throw new TlsException("the cluster's CA contains no PEM certificate");
        }
        return trusted;
    }

    Call get(String path) {
        Map<String, List<String>> headers = new HashMap<>(Map.of("Accept", List.of("application/json")));
        if (!authorization.isEmpty()) {
            headers.put("Authorization", List.of(authorization));
        }
        return new Call("GET", url + path, headers, "", false, tls, serverName);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return RedactedUrl.of(url);
    }
}
