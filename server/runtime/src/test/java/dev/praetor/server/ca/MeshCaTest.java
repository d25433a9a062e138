package dev.praetor.server.ca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.CASignRequestCodec;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Method;
import dev.praetor.server.TestServer;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.state.connect.CaTables;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

@Tag("slow")
class MeshCaTest {

    private final TestServer server = new TestServer();
    private final CaClient ca = new CaClient(server);

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void renewsAnExpiredRootWithoutInvalidatingItsLeaves() throws GeneralSecurityException {
        ca.configure(
                Map.of("LeafCertTTL", "1h", "IntermediateCertTTL", "3h", "RootCertTTL", "3h", "PrivateKeyBits", 384L));
        CARoot expired = ca.activeRoot();
        IssuedCert earlier = ca.sign(ca.webRequest());
        server.advance(Duration.ofHours(3));

        CARoot renewed = ca.activeRoot();
        assertThat(ca.roots().all()).containsExactly(renewed);
        assertThat(renewed.notAfter()).isAfter(expired.notAfter().plus(Duration.ofHours(2)));
        assertThat(CaClient.trusts(renewed, earlier)).isTrue();
        assertThat(CaClient.trusts(renewed, ca.sign(ca.webRequest()))).isTrue();
    }

    @Test
    void renewsARootOnceBeforeItExpires() {
        ca.configure(
                Map.of("LeafCertTTL", "1h", "IntermediateCertTTL", "3h", "RootCertTTL", "20h", "PrivateKeyBits", 384L));
        CARoot old = ca.activeRoot();
        server.advance(Duration.ofHours(19));
        CARoot renewed = ca.activeRoot();
        assertThat(RootSets.isRenewal(renewed, old)).isTrue();
        assertThat(RootSets.isRenewal(
                        renewed, CARootBuilder.from(old).rootCert("damaged").build()))
                .isFalse();

        server.advance(Duration.ofHours(2));
        assertThat(ca.activeRoot().id()).isEqualTo(renewed.id());
    }

    @Test
    void acceptsTheKeysOfTheAgentConfiguration() {
        ca.configure(Map.of("leaf_cert_ttl", "5h"));
        IssuedCert leaf = ca.sign(ca.webRequest());
        assertThat(Duration.between(leaf.validAfter(), leaf.validBefore())).hasHours(5);
        assertThat(server.rejection(
                        ConnectCaMethods.CONFIGURATION_SET,
                        CaClient.configuration("consul", Map.of("leaf_cert_ttl", "6h", "LeafCertTTL", "5h"), false)))
                .contains("leaf_cert_ttl and LeafCertTTL are the same setting");
    }

    @Test
    void initializesOnFirstUse() {
        server.advance(Duration.ofMinutes(1));
        assertThat(CaTables.config(server.node.consensus().snapshot())).isNull();

        assertThat(ca.roots().trustDomain()).matches("[0-9a-f-]{36}\\.consul");
        assertThat(CaTables.config(server.node.consensus().snapshot())).isNotNull();
    }

    @Test
    void signsLeavesWithIncreasingIndexes() throws GeneralSecurityException {
        IssuedCert first = ca.sign(ca.webRequest("web.example.com"));
        IssuedCert second = ca.sign(ca.webRequest());

        assertThat(CaClient.trusts(ca.activeRoot(), first)).isTrue();
        assertThat(CaClient.certificates(first.certPem()).getFirst().getSubjectAlternativeNames())
                .containsExactly(List.of(2, "web.example.com"), List.of(6, first.serviceUri()));
        assertThat(Duration.between(first.validAfter(), first.validBefore())).hasHours(72);
        assertThat(second.raftIndex().modifyIndex())
                .isGreaterThan(first.raftIndex().modifyIndex());
        assertThat(second.serialNumber()).isNotEqualTo(first.serialNumber());
    }

    @Test
    void reportsTheStringsOfTestStateAsItsState() {
        ca.configure(Map.of("test_state", Map.of("color", "blue", "count", 1L)));
        ca.configure(Map.of("LeafCertTTL", "2h"));

        assertThat(server.call(ConnectCaMethods.CONFIGURATION_GET, CaClient.READ)
                        .state())
                .isEqualTo(Map.of("color", "blue"));
    }

    @Test
    void replacesTheTrustDomainOfAnAgent() {
        IssuedCert leaf = ca.sign(CaClient.request(new SpiffeId.Agent(SpiffeId.Agent.UNKNOWN_HOST, "dc1", "n 1")));
        assertThat(leaf.agentUri()).isEqualTo("spiffe://" + ca.roots().trustDomain() + "/agent/client/dc/dc1/id/n%201");
        assertThat(leaf.agent()).isEqualTo("n 1");
    }

    @Test
    void rejectsForeignIdentities() {
        String domain = ca.roots().trustDomain();
        assertThat(rejection(CaClient.request(new SpiffeId.Service("other.consul", "dc1", "web"))))
                .isEqualTo("SPIFFE ID in CSR from a different trust domain: other.consul, we are " + domain);
        assertThat(rejection(CaClient.request(new SpiffeId.MeshGateway(domain, "dc9"))))
                .isEqualTo("SPIFFE ID in CSR from a different datacenter: dc9, we are dc1");
        assertThat(rejection(CaClient.request(new SpiffeId.Signing(domain)))).contains("must be a service");
        assertThat(rejection(CaClient.request(new SpiffeId.Service(domain, "default", "other", "dc1", "web"))))
                .contains("namespace \"other\"");
        String web = new SpiffeId.Service(domain, "dc1", "web").uri();
        String twoUris = SigningRequest.forLeaf(
                SigningKey.generate(KeySpec.DEFAULT), new SubjectNames(List.of(web, web + "2"), List.of(), List.of()));
        assertThat(rejection(new CASignRequest("dc1", twoUris, TestServer.NO_TOKEN)))
                .isEqualTo("CSR SAN contains an invalid number of URIs: 2");
    }

    @Test
    void signsOnlyCanonicalIdsAndHostNames() {
        String domain = ca.roots().trustDomain();
        String web = new SpiffeId.Service(domain, "dc1", "web").uri();
        for (String uri : List.of(
                web.replace("web", "%77eb"),
                web.replace("default", "%64efault"),
                web.replace("spiffe", "SPIFFE"),
                web.replace("/ns/", "/ap/default/ns/"),
                web + "%2Fx",
                web + " x",
                "spiffe://" + domain + "/agent/client/dc/dc1/id/%6E1")) {
            assertThat(rejection(request(uri))).contains("not in canonical form", uri);
        }
        assertThat(rejection(request(web.replace(".consul", ".CONSUL")))).contains("different trust domain");
        for (String name : List.of(web + "2", "x;URI=y", "a,b", "a b", "a\"b")) {
            assertThat(rejection(request(web, name)))
                    .isEqualTo("CSR SAN contains an invalid DNS name: " + GoQuote.quote(name));
        }
        assertThat(ca.sign(request(web + "%20x", "A_b.example:8080", "*.ingress.consul.", "::1", "[::1]:80", ""))
                        .service())
                .isEqualTo("web x");
    }

    private static CASignRequest request(String uri, String... dnsNames) {
        SubjectNames names = new SubjectNames(List.of(uri), List.of(dnsNames), List.of());
        return new CASignRequest(
                "dc1", SigningRequest.forLeaf(SigningKey.generate(KeySpec.DEFAULT), names), TestServer.NO_TOKEN);
    }

    @Test
    void rejectsServerNames() {
        for (String name : List.of("server.dc1.consul", "Server.DC2.consul.", "*.dc1.consul", "s1.server.dc1.consul")) {
            assertThat(rejection(ca.webRequest(name))).contains("does not allow the server name");
        }
        assertThat(ca.sign(ca.webRequest("localhost", "*.ingress.consul.", "*.ingress.dc1.consul."))
                        .service())
                .isEqualTo("web");
    }

    /** The signature is checked on the canonical encoding, so damage that the parser normalizes is harmless. */
    @Test
    void damagedRequestIsRejectedOrMeansTheSame() {
        String csr = ca.webRequest().csr();
        SigningRequest original = SigningRequest.parse(csr);
        List<String> lines = csr.lines().toList();
        byte[] der = Base64.getDecoder().decode(String.join("", lines.subList(1, lines.size() - 1)));
        int accepted = 0;
        for (int at = 0; at < der.length; at++) {
            byte[] damaged = der.clone();
            damaged[at] ^= 0x11;
            String pem = lines.getFirst() + "\n" + Base64.getEncoder().encodeToString(damaged) + "\n" + lines.getLast();
            server.advance(Duration.ofMillis(20));
            TestServer.Call<IssuedCert> call =
                    server.start(ConnectCaMethods.SIGN, new CASignRequest("dc1", pem, TestServer.NO_TOKEN));
            if (call.failed()) {
                assertThat(call.error())
                        .as("byte %d", at)
                        .containsPattern("signing request|CSR|SPIFFE|unsupported|ASCII");
            } else {
                accepted++;
                Certificate leaf = Certificate.parse(call.value().certPem());
                assertThat(leaf.names()).as("byte %d", at).isEqualTo(original.names());
                assertThat(leaf.key()).as("byte %d", at).isEqualTo(original.key());
            }
        }
        assertThat(accepted).isLessThan(10);
    }

    @Test
    void verifiesEveryRequestFromAnotherProcess() {
        List<String> lines = ca.webRequest().csr().lines().toList();
        byte[] der = Base64.getDecoder().decode(String.join("", lines.subList(1, lines.size() - 1)));
        der[der.length - 1] ^= 1;
        String forged = lines.getFirst() + "\n" + Base64.getEncoder().encodeToString(der) + "\n" + lines.getLast();
        CASignRequest local = new CASignRequest("dc1", forged, TestServer.NO_TOKEN, true);
        assertThat(ca.sign(local).service()).isEqualTo("web");

        MsgpackWriter claimsToBeLocal = new MsgpackWriter();
        claimsToBeLocal.mapHeader(2);
        claimsToBeLocal.key("CSR");
        claimsToBeLocal.string(forged);
        claimsToBeLocal.key("GeneratedLocally");
        claimsToBeLocal.bool(true);
        for (byte[] message :
                List.of(MsgpackWriter.encode(local, CASignRequestCodec.INSTANCE), claimsToBeLocal.toByteArray())) {
            server.advance(Duration.ofSeconds(1));
            assertThat(rejection(MsgpackReader.decode(message, CASignRequestCodec.INSTANCE)))
                    .isEqualTo("the signature of the certificate signing request is invalid");
        }
    }

    @Test
    void delaysRequestsForHalfASecondAndThenRejectsThem() {
        ca.configure(Map.of("CSRMaxPerSecond", 2L));
        CASignRequest request = ca.webRequest();
        assertThat(server.start(ConnectCaMethods.SIGN, request).isDone()).isTrue();
        TestServer.Call<IssuedCert> delayed = server.start(ConnectCaMethods.SIGN, request);
        assertThat(rejection(request)).isEqualTo(CaErrors.RATE_LIMITED);
        assertThat(delayed.isDone()).isFalse();
        server.advance(Duration.ofMillis(500));
        assertThat(delayed.value().service()).isEqualTo("web");
    }

    @Test
    void followsTheAgentConfigurationUntilThereIsARoot() {
        for (String ttl : List.of("1s", "5h", "6h")) {
            MeshCa restarted = new MeshCa(tools(Map.of("LeafCertTTL", ttl)), server.node.router());
            restarted.initialize().whenDone(_ -> {});
            restarted.stop();
        }

        CAConfiguration stored = server.call(ConnectCaMethods.CONFIGURATION_GET, CaClient.READ);
        assertThat(stored.config()).containsEntry("LeafCertTTL", "5h");
        assertThat(FileSettings.differences(
                        CaClient.settings(Map.of("LeafCertTTL", "6h", "RootCertTTL", "87600h"))
                                .connect(),
                        stored))
                .containsExactly("LeafCertTTL");
    }

    @Test
    void doesNotOpenARestoredProviderWithForbiddenFiles() {
        CaTools tools = tools(Map.of());
        CAConfiguration restored = new CredentialPolicy(tools.settings().connect(), Map.of())
                .admitRestored(
                        Objects.requireNonNull(CaClient.configuration("vault", Map.of("KeyFile", "key.pem"), false)
                                .config()),
                        null);
        CaTransitions transitions = new CaTransitions(tools, new CaLog(tools.consensus(), 1));
        assertThatThrownBy(() -> transitions.apply(restored, null, false))
                .hasMessageContaining("connect.ca_credential_dirs");
    }

    private CaTools tools(Map<String, Object> caConfig) {
        return new CaTools(
                CaClient.settings(caConfig),
                server.node.consensus(),
                this::noPrimary,
                server.clock,
                new ExpiryClock(server.clock),
                server.timers,
                Runnable::run);
    }

    private <Q, R> Reply<R> noPrimary(Method<Q, R> method, Q request) {
        throw new AssertionError(method + " " + request);
    }

    @Test
    void extendsARootFromWhileTheClockWasAhead() {
        server.clock.stepWall(Duration.ofDays(60));
        CARoot postdated = ca.activeRoot();
        server.clock.stepWall(Duration.ofDays(-60));
        IssuedCert leaf = ca.sign(ca.webRequest());
        assertThat(ca.roots().all()).hasSize(1);
        assertThat(ca.activeRoot().notBefore()).isEqualTo(leaf.validAfter());
        assertThat(ca.activeRoot().signingKeyId()).isEqualTo(postdated.signingKeyId());
    }

    @Test
    void keepsTheOldRootWhileTheClockIsAhead() {
        ca.configure(Map.of("PrivateKeyType", "ec", "PrivateKeyBits", 384L));
        server.advance(Duration.ofMinutes(110));
        server.clock.stepWall(Duration.ofDays(60));
        server.advance(Duration.ofMinutes(20));
        assertThat(ca.roots().all()).hasSize(2);
        server.advance(Duration.ofHours(1));
        assertThat(ca.roots().all()).hasSize(1);
    }

    @Test
    void keepsTheRootWhenOnlyLifetimesChange() {
        IndexedCARoots before = ca.roots();
        ca.configure(Map.of("LeafCertTTL", "2h"));
        IssuedCert leaf = ca.sign(ca.webRequest());
        assertThat(ca.roots().roots()).isEqualTo(before.roots());
        assertThat(ca.roots().meta().index()).isEqualTo(before.meta().index());
        assertThat(Duration.between(leaf.validAfter(), leaf.validBefore())).hasHours(2);
    }

    /** The JDK cannot verify P-224, and RSA-4096 differs from RSA-2048 only in being slow. */
    @Test
    void crossSignsBetweenEveryPairOfKeyTypes() throws GeneralSecurityException {
        List<KeySpec> keys =
                List.of(KeySpec.DEFAULT, new KeySpec("ec", 384), new KeySpec("ec", 521), new KeySpec("rsa", 2048));
        // Each ordered pair of different positions is adjacent once.
        for (int position : new int[] {1, 0, 2, 0, 3, 1, 2, 1, 3, 2, 3, 0}) {
            CARoot old = ca.activeRoot();
            KeySpec key = keys.get(position);
            ca.configure(Map.of("PrivateKeyType", key.type(), "PrivateKeyBits", (long) key.bits()));
            IssuedCert leaf = ca.sign(ca.webRequest());

            assertThat(ca.activeRoot().privateKeyBits()).isEqualTo(key.bits());
            assertThat(ca.roots().all()).extracting(CARoot::id).contains(old.id());
            assertThat(CaClient.trusts(old, leaf)).as("old root for %s", key).isTrue();
            assertThat(CaClient.trusts(ca.activeRoot(), leaf))
                    .as("new root for %s", key)
                    .isTrue();
        }
    }

    @Test
    void rotatesWithoutCrossSigningOnlyIfForced() throws GeneralSecurityException {
        ca.configure(Map.of("DisableCrossSigning", true));
        CARoot old = ca.activeRoot();
        Map<String, Object> next = Map.of("PrivateKeyBits", 384L);
        assertThat(server.rejection(ConnectCaMethods.CONFIGURATION_SET, CaClient.configuration("consul", next, false)))
                .contains("does not support cross-signing");
        assertThat(CaClient.trusts(old, ca.sign(ca.webRequest()))).isTrue();

        server.call(ConnectCaMethods.CONFIGURATION_SET, CaClient.configuration("consul", next, true));
        assertThat(CaClient.trusts(old, ca.sign(ca.webRequest()))).isFalse();
    }

    @Test
    void rejectsARootThatDoesNotMatchItsKey() {
        CARoot root = ca.activeRoot();
        Map<String, Object> settings = Map.of(
                "RootCert",
                root.rootCert(),
                "PrivateKey",
                SigningKey.generate(KeySpec.DEFAULT).pem());
        assertThat(server.rejection(
                        ConnectCaMethods.CONFIGURATION_SET, CaClient.configuration("consul", settings, false)))
                .contains("the private key does not match")
                .doesNotContain("PRIVATE KEY");
        assertThat(ca.activeRoot()).isEqualTo(root);
    }

    @Test
    void logsAnExpiringRootUnlessItRenewsItself() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (LogSystem.Attachment _ = LogSystem.current().attach(Level.WARN, LogFormat.TEXT, line -> {
            String text = new String(line, StandardCharsets.UTF_8);
            if (text.contains("root certificate is about to expire")) {
                lines.add(text);
            }
        })) {
            String key = SigningKey.generate(KeySpec.DEFAULT).pem();
            ca.configure(
                    Map.of("PrivateKey", key, "LeafCertTTL", "1h", "IntermediateCertTTL", "3h", "RootCertTTL", "172h"));
            server.advance(Duration.ofHours(1));
            String root = ca.activeRoot().rootCert();
            assertThat(lines).isEmpty();

            ca.configure(Map.of("PrivateKey", key, "RootCert", root));
            server.advance(Duration.ofHours(1));
            assertThat(lines).isNotEmpty().allMatch(line -> line.contains("[WARN]"));
            for (int hour = 0; hour < 4; hour++) {
                server.advance(Duration.ofHours(1));
            }
            assertThat(lines.getLast()).contains("[ERROR]");
        }
    }

    @Test
    void prunesAnOldRootAfterTwoLeafLifetimes() {
        ca.configure(Map.of("LeafCertTTL", "1h", "PrivateKeyBits", 224L));
        server.advance(Duration.ofHours(1));
        assertThat(ca.roots().all()).hasSize(2);
        server.advance(Duration.ofHours(1));
        assertThat(ca.roots().all()).extracting(CARoot::privateKeyBits).containsExactly(224L);
    }

    private String rejection(CASignRequest request) {
        return server.rejection(ConnectCaMethods.SIGN, request);
    }
}
