package dev.praetor.server.ca;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.LeafRequest;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.RaftIndexCodec;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.settings.AwsSigner;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.server.TestServer;
import dev.praetor.server.settings.ServerSettings;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Calls a test server's CA, and verifies its certificates with the JDK. */
public record CaClient(TestServer server) {

    public static final DCSpecificRequest READ =
            new DCSpecificRequest("dc1", null, QuerySourceCodec.ZERO, "", TestServer.DEFAULT);

    /** Returns the settings of a server with its own {@code ca_config}. */
    public static ServerSettings settings(Map<String, Object> config, String... credentialDirectories) {
        return TestServer.settings(new ConnectSettings(
                true,
                "",
                config,
                List.of(credentialDirectories),
                "consul",
                false,
                "",
                Enrollment.NONE,
                AwsSigner.NONE));
    }

    public IndexedCARoots roots() {
        return server.call(ConnectCaMethods.ROOTS, READ);
    }

    public CARoot activeRoot() {
        return Objects.requireNonNull(roots().active());
    }

    public static CASignRequest request(SpiffeId id, String... dnsNames) {
        return new CASignRequest(
                "dc1", LeafRequest.generate(id, List.of(dnsNames), List.of()).csrPem(), TestServer.NO_TOKEN);
    }

    public CASignRequest webRequest(String... dnsNames) {
        return request(new SpiffeId.Service(roots().trustDomain(), "dc1", "web"), dnsNames);
    }

    /** Signs a request once the rate limit allows it. */
    public IssuedCert sign(CASignRequest request) {
        server.advance(Duration.ofSeconds(1));
        return server.call(ConnectCaMethods.SIGN, request);
    }

    public static CARequest configuration(String provider, Map<String, Object> settings, boolean force) {
        CAConfiguration config =
                new CAConfiguration("", provider, new HashMap<>(settings), null, force, RaftIndexCodec.ZERO);
        return new CARequest("", "dc1", 0, null, config, null, TestServer.NO_TOKEN);
    }

    public void configure(Map<String, Object> settings) {
        server.call(ConnectCaMethods.CONFIGURATION_SET, configuration("consul", settings, false));
    }

    /** Returns whether a peer that trusts only this root accepts the leaf when it becomes valid. */
    public static boolean trusts(CARoot root, IssuedCert leaf) throws GeneralSecurityException {
        List<X509Certificate> chain = certificates(leaf.certPem());
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(chain.getFirst());
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(
                Set.of(new TrustAnchor(certificates(root.rootCert()).getFirst(), null)), target);
        parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(leaf.validAfter().plusSeconds(61)));
        try {
            CertPathBuilder.getInstance("PKIX").build(parameters);
            return true;
        } catch (CertPathBuilderException untrusted) {
            return false;
        }
    }

    public static List<X509Certificate> certificates(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }
}
