package dev.praetor.server.ca;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.server.TestServer;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.connect.CaTables;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a secondary datacenter's CA on one test server's log, with another test server as its primary. */
@Tag("slow")
class SecondaryCaTest {

    private final TestServer primary = new TestServer();
    private final TestServer secondary = new TestServer();
    private final CaClient primaryCa = new CaClient(primary);
    private final List<String> requests = new ArrayList<>();
    private boolean primaryIsUp = true;
    private final MeshCa ca = new MeshCa(
            new CaTools(
                    settings(),
                    secondary.node.consensus(),
                    this::callPrimary,
                    secondary.clock,
                    new ExpiryClock(secondary.clock),
                    secondary.timers,
                    Runnable::run),
            secondary.node.router());

    private static ServerSettings settings() {
        ServerSettings base = TestServer.settings();
        return new ServerSettings(
                "dc2",
                new PrimarySettings(
                        "dc2", "dc1", false, () -> "", base.primary().ttls()),
                base.nodeName(),
                base.nodeId(),
                base.address(),
                base.serverPort(),
                base.grpcPort(),
                base.grpcTlsPort(),
                base.version(),
                null,
                true,
                0,
                1,
                base.snapshots(),
                base.autopilot(),
                base.acl(),
                base.timings(),
                base.watches(),
                List.of(),
                base.connect(),
                HistorySettings.IN_MEMORY);
    }

    private <Q, R> Reply<R> callPrimary(Method<Q, R> method, Q request) {
        if (request instanceof CASignRequest signing) {
            requests.add(signing.csr());
        }
        return primaryIsUp
                ? primary.node.router().call(method, request, Caller.SELF).map(RpcResponse::value)
                : Reply.failed(new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, "No path to datacenter"));
    }

    @AfterEach
    void close() {
        ca.stop();
        secondary.close();
        primary.close();
    }

    @Test
    void renewsItsIntermediateAtHalfOfItsLifetime() throws GeneralSecurityException {
        primaryCa.configure(Map.of("LeafCertTTL", "1h", "IntermediateCertTTL", "6h"));
        assertThat(CaClient.trusts(primaryCa.activeRoot(), leaf())).isTrue();
        String firstKey = activeRoot().signingKeyId();

        passHours(2);
        assertThat(activeRoot().signingKeyId()).isEqualTo(firstKey);
        passHours(1);
        assertThat(activeRoot().signingKeyId()).isNotEqualTo(firstKey);
        passHours(7);
        assertThat(activeRoot().intermediates()).as("without the expired ones").hasSize(2);
        assertThat(CaClient.trusts(primaryCa.activeRoot(), leaf())).isTrue();
    }

    @Test
    void replacesAnIntermediateThatWasSignedWhileTheClocksWereAhead() throws GeneralSecurityException {
        CARoot root = primaryCa.activeRoot();
        List.of(primary, secondary).forEach(server -> server.clock.stepWall(Duration.ofDays(60)));
        leaf();
        List.of(primary, secondary).forEach(server -> server.clock.stepWall(Duration.ofDays(-60)));
        assertThat(CaClient.trusts(root, leaf())).isTrue();
        assertThat(activeRoot().intermediates())
                .singleElement()
                .satisfies(pem -> assertThat(Certificate.parse(pem).notBefore().toEpochMilli())
                        .isLessThan(secondary.clock.wallMillis()));
    }

    @Test
    void followsARotationInThePrimary() throws GeneralSecurityException {
        CARoot old = primaryCa.activeRoot();
        leaf();
        primaryCa.configure(Map.of("PrivateKeyBits", 384L));

        assertThat(activeRoot().id()).isEqualTo(primaryCa.activeRoot().id());
        assertThat(CaClient.trusts(old, leaf())).isTrue();
        assertThat(CaClient.trusts(primaryCa.activeRoot(), leaf())).isTrue();
    }

    @Test
    void newLeaderSignsWhileThePrimaryIsDown() throws GeneralSecurityException {
        leaf();
        ca.stop();
        primaryIsUp = false;
        assertThat(CaClient.trusts(primaryCa.activeRoot(), leaf())).isTrue();
    }

    @Test
    void requestsAnIntermediateWithASubjectBecauseConsulAddsNone() {
        leaf();

        assertThat(requests)
                .singleElement()
                .satisfies(request -> assertThat(new String(
                                Base64.getMimeDecoder().decode(request.replaceAll("-----.*-----", "")), ISO_8859_1))
                        .contains(".consul.ca."));
    }

    @Test
    void replacesAnIntermediateWithoutASubjectFromAConsulSnapshot() throws GeneralSecurityException {
        leaf();
        ca.stop();
        StateSnapshot state = secondary.node.consensus().snapshot();
        CAConsulProviderState stored = state.table(CaTables.PROVIDER_STATES)
                .rows()
                .prefix(new byte[0])
                .toList()
                .getFirst();
        // Like Consul's intermediates, a leaf has no subject.
        String csr = SigningRequest.forLeaf(
                SigningKey.parse(stored.privateKey()),
                SubjectNames.ofUri(new SpiffeId.Service(primaryCa.roots().trustDomain(), "dc1", "web").uri()));
        String unnamed = primaryCa
                .sign(new CASignRequest("dc1", csr, TestServer.NO_TOKEN))
                .certPem();
        new CaLog(
                        secondary.node.consensus(),
                        secondary.node.consensus().leadership().term())
                .replace(
                        state,
                        Objects.requireNonNull(CaTables.config(state)),
                        CaTables.roots(state),
                        new CAConsulProviderState(
                                stored.id(), stored.privateKey(), stored.rootCert(), unnamed, stored.raftIndex()))
                .whenDone(_ -> {});

        assertThat(CaClient.trusts(primaryCa.activeRoot(), leaf())).isTrue();
        assertThat(requests).hasSize(2);
    }

    @Test
    void initializesWhenThePrimaryBecomesReachable() {
        primaryIsUp = false;
        ca.initialize().whenDone(_ -> {});
        assertThat(CaTables.trustDomain(secondary.node.consensus().snapshot())).isNull();

        primaryIsUp = true;
        secondary.advance(Duration.ofSeconds(1));
        assertThat(CaTables.trustDomain(secondary.node.consensus().snapshot()))
                .isEqualTo(primaryCa.roots().trustDomain());
    }

    @Test
    void getsAnIntermediateAsSoonAsThePrimaryHasARoot() throws GeneralSecurityException {
        primaryIsUp = false;
        ca.primaryRootWatch(() -> false, Runnable::run)
                .start(secondary.node.consensus().leadership().term());
        primaryIsUp = true;
        passHours(2);
        assertThat(CaTables.config(primary.node.consensus().snapshot())).isNull();
        assertThat(CaTables.config(secondary.node.consensus().snapshot())).isNull();

        CARoot root = primaryCa.activeRoot();
        secondary.advance(Duration.ofSeconds(1));
        primaryIsUp = false;
        assertThat(CaClient.trusts(root, leaf())).isTrue();
    }

    @Test
    void readsTheRootOfAConsulPrimaryWithConsulsMethod() {
        ca.primaryRootWatch(() -> true, Runnable::run)
                .start(secondary.node.consensus().leadership().term());
        assertThat(activeRoot().id()).isEqualTo(primaryCa.activeRoot().id());
    }

    private void passHours(int hours) {
        for (int hour = 0; hour < hours; hour++) {
            primary.advance(Duration.ofHours(1));
            secondary.advance(Duration.ofHours(1));
        }
    }

    private CARoot activeRoot() {
        return Objects.requireNonNull(
                CaTables.activeRoot(secondary.node.consensus().snapshot()));
    }

    private IssuedCert leaf() {
        secondary.advance(Duration.ofSeconds(1));
        SpiffeId id = new SpiffeId.Service(primaryCa.roots().trustDomain(), "dc2", "web");
        List<Outcome<IssuedCert>> outcomes = new ArrayList<>();
        ca.sign(CaClient.request(id).csr(), Permissions.UNLIMITED).whenDone(outcomes::add);
        return switch (outcomes.getFirst()) {
            case Outcome.Success<IssuedCert>(IssuedCert leaf) -> leaf;
            case Outcome.Failure<IssuedCert>(Throwable cause) -> throw new AssertionError(cause);
        };
    }
}
