package dev.praetor.interop.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.growth.Scenarios.Scenario;
import dev.praetor.interop.growth.Scenarios.Step;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.RateClass;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs cases on one server, each on the state of the fixture. Owned by the test thread. */
final class CaseRunner {

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final WriteRequest TOKEN = new WriteRequest(DefaultDenyAgents.ROOT);

    private final Scenarios scenarios;
    private final SmallServer server;
    private final Map<String, String> variables = new HashMap<>(Map.of("$root", DefaultDenyAgents.ROOT));
    private final RunningChecks checks;
    private final byte[] fixture;
    private boolean modified;
    private boolean hasProxy;

    CaseRunner(Scenarios scenarios, SmallServer server, RunningChecks checks) throws GeneralSecurityException {
        this.scenarios = scenarios;
        this.server = server;
        this.checks = checks;
        variables.putAll(Credentials.generate(firstId(server.get("/v1/connect/ca/roots")) + ".consul"));
        GrowthCase setup = new GrowthCase(new Scenario("fixture", scenarios.fixture()), List.of(), 1);
        scenarios
                .fixture()
                .forEach(step -> assertThat(send(setup, step)).as(step.call()).isEmpty());
        fixture = server.http("GET", "/v1/snapshot", new byte[0]);
    }

    /** Returns the errors by call, and the proxy's problems. Fails if the server stops responding or accepting writes. */
    Map<String, String> run(GrowthCase growth) {
        if (modified) {
            server.http("PUT", "/v1/snapshot", fixture);
        }
        modified = false;
        hasProxy = false;
        Map<String, String> errors = new LinkedHashMap<>();
        for (Step step : growth.scenario().steps()) {
            String error = send(growth, step);
            if (!error.isEmpty()) {
                errors.putIfAbsent(step.call(), error);
            }
        }
        checkServer().forEach(problem -> errors.putIfAbsent("proxy", problem));
        return errors;
    }

    /** Restarts the server with the state of the last case. */
    void restart() {
        checks.awaitProgress();
        server.restart();
        checkServer();
        checks.awaitProgress();
    }

    private List<String> checkServer() {
        List<String> problems = List.of();
        if (hasProxy) {
            try (ConnectedProxy proxy = new ConnectedProxy(server)) {
                problems = proxy.awaitConfiguration();
            }
        }
        server.http("PUT", "/v1/kv/alive", new byte[0]);
        return problems;
    }

    private String send(GrowthCase growth, Step step) {
        Object request;
        try {
            request = new RequestBuilder(scenarios.defaults(), variables, growth.grown(), growth.factor())
                    .build(step.type(), step.template(), step.call());
        } catch (MemoryLimitException tooLarge) {
            return String.valueOf(tooLarge.getMessage());
        }
        if (request instanceof ConfigEntry entry) {
            if (growth.affects(step)) {
                server.call(
                        ConfigMethods.APPLY_BATCH,
                        new ConfigBatchRequest("", List.of(ConfigBatchRequest.upsert(entry)), true, TOKEN));
            }
            request = new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, entry, TOKEN);
        }
        SmallServer.Response response = server.call(step.method(), request);
        if (response.error().isEmpty()) {
            modified |= step.method().rateClass() != RateClass.READ;
            hasProxy |= request instanceof RegisterRequest registration && isProxy(registration);
            if (!step.variable().isEmpty()) {
                variables.put(step.variable(), firstId(response.body().utf8()));
            }
        }
        return response.error();
    }

    private static boolean isProxy(RegisterRequest request) {
        NodeService service = request.service();
        return service != null
                && request.node().equals("n1")
                && service.id().equals("proxy")
                && request.peerName().isEmpty()
                && service.peerName().isEmpty()
                && service.kind().matches(".*-(proxy|gateway)");
    }

    private static String firstId(String text) {
        return ID.matcher(text).results().findFirst().orElseThrow().group();
    }
}
