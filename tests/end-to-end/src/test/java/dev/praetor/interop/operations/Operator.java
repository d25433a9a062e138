package dev.praetor.interop.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Performs steps on the real agents. Owned by the test thread. */
final class Operator {

    private final Model model;
    private final Machines machines;
    private final Applications applications;
    private final Tokens tokens;
    private final Map<String, String> sessionIds = new HashMap<>();
    private byte[] snapshot = new byte[0];

    Operator(Model model, Machines machines, Applications applications, Tokens tokens) {
        this.model = model;
        this.machines = machines;
        this.applications = applications;
        this.tokens = tokens;
    }

    /** Creates the tokens that steps may use from the start. */
    void prepare() {
        for (String node : Model.NODES) {
            Service.IDS.forEach(id -> tokens.replace(node, id));
            tokens.replace(node, Tokens.OPERATOR);
            perform(new Step(Kind.ROTATE_DEFAULT_TOKEN, node).with("reload", true));
        }
    }

    /** Performs a step that the model already includes. */
    void perform(Step step) {
        try {
            writeFiles(step.node());
            dispatch(step);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void dispatch(Step step) throws IOException {
        String node = step.node();
        Api api = machines.api(node);
        switch (step.kind()) {
            case REGISTER_SERVICE -> register(node, Service.of(step), step.is("replace-checks"));
            case DEREGISTER_SERVICE -> caller(step).put("agent/service/deregister/" + step.id());
            case REGISTER_CHECK -> register(node, Check.of(step));
            case DEREGISTER_CHECK -> caller(step).put("agent/check/deregister/" + step.id());
            case WRITE_SERVICE_FILE, DELETE_SERVICE_FILE, WRITE_CHECK_FILE, DELETE_CHECK_FILE ->
                reloadIfRequested(step);
            case RELOAD -> api.put("agent/reload");
            case SET_HEALTH -> setHealth(node, model.node(node).check(step.id()), step.get("status"));
            case SERVICE_MAINTENANCE ->
                caller(step).put("agent/service/maintenance/" + step.id() + "?enable=" + step.is("enable"));
            case NODE_MAINTENANCE -> caller(step).put("agent/maintenance?enable=" + step.is("enable"));
            case REMOTE_MAINTENANCE -> setMaintenanceRemotely(step);
            case CREATE_SESSION -> createSession(api, step);
            case DESTROY_SESSION -> api.put("session/destroy/" + sessionIds.get(step.id()));
            case ROTATE_AGENT_TOKEN,
                    ROTATE_DEFAULT_TOKEN,
                    ROTATE_REGISTRATION_TOKEN,
                    ROTATE_DNS_TOKEN,
                    ROTATE_RECOVERY_TOKEN,
                    ROTATE_REPLICATION_TOKEN -> rotateAgentToken(api, step);
            case ROTATE_SERVICE_TOKEN -> rotateServiceToken(step);
            case ROTATE_OPERATOR_TOKEN -> tokens.replace(node, Tokens.OPERATOR).run();
            case REJECTED_CALL -> new Mistakes(machines, step).call(tokens);
            case BROKEN_RELOAD -> new Mistakes(machines, step).reload();
            case UNACCEPTABLE_SERVICE -> new Mistakes(machines, step).defineUnacceptableService();
            case FAILED_DISK_WRITE -> new Mistakes(machines, step).registerWithoutDisk();
            case SAVE_SNAPSHOT ->
                snapshot = api.require("GET", "snapshot", new byte[0]).body();
            case RESTORE_SNAPSHOT -> api.require("PUT", "snapshot", snapshot);
            case PLANNED_RESTART, STOP_AND_START, KILL, CHANGE_HOST_NAME -> machines.restart(step);
        }
    }

    private void writeFiles(String node) throws IOException {
        Definitions definitions = definitions(node);
        List<?> services = model.node(node).serviceFiles.values().stream()
                .map(definitions::of)
                .toList();
        List<?> checks = model.node(node).checkFiles.values().stream()
                .map(definitions::of)
                .toList();
        Files.write(machines.file(node, "services.json"), Api.encode(Map.of("services", services)));
        Files.write(machines.file(node, "checks.json"), Api.encode(Map.of("checks", checks)));
    }

    private void reloadIfRequested(Step step) {
        if (step.is("reload")) {
            machines.api(step.node()).put("agent/reload");
        }
    }

    private void register(String node, Service service, boolean replaceChecks) {
        String path = "agent/service/register" + (replaceChecks ? "?replace-existing-checks" : "");
        owner(node, service.check()).put(path, definitions(node).of(service));
    }

    private void register(String node, Check check) {
        owner(node, check).put("agent/check/register", definitions(node).of(check));
    }

    private void setHealth(String node, Check check, String status) {
        if (check.isProbe()) {
            applications.setHealth(node, check.id(), status);
        } else {
            owner(node, check).put("agent/check/update/" + check.id(), Map.of("Status", status));
        }
    }

    private void createSession(Api api, Step step) {
        List<String> checks = step.get("check").isEmpty() ? List.of() : List.of(step.get("check"));
        String id = api.put("session/create", Map.of("Name", step.id(), "NodeChecks", checks, "Behavior", "delete"))
                .path("ID")
                .asText();
        sessionIds.put(step.id(), id);
        api.put("kv/" + step.id() + "?acquire=" + id);
    }

    private void rotateAgentToken(Api api, Step step) throws IOException {
        String setting = step.kind().tokenSetting();
        Runnable deleteOld = tokens.replace(step.node(), setting);
        String secret = tokens.secret(step.node(), setting);
        if (step.is("reload")) {
            Files.write(
                    machines.file(step.node(), "token-" + setting + ".json"),
                    Api.encode(Map.of("acl", Map.of("tokens", Map.of(setting, secret)))));
            api.put("agent/reload");
        } else {
            api.put("agent/token/" + setting, Map.of("Token", secret));
        }
        deleteOld.run();
        if (step.kind() == Kind.ROTATE_RECOVERY_TOKEN) {
            api.as(secret).get("agent/self");
        }
    }

    /** Follows docs/operate/security/application-tokens.md#replace-a-token. */
    private void rotateServiceToken(Step step) throws IOException {
        String node = step.node();
        Runnable deleteOld = tokens.replace(node, step.id());
        writeFiles(node);
        reloadIfRequested(step);
        Service service = model.node(node).services.get(step.id());
        if (service != null && !service.fromFile() && service.token().equals("service")) {
            register(node, service, false);
        }
        for (Check check : model.node(node).checks.values()) {
            if (check.isSeparate()
                    && !check.fromFile()
                    && check.service().equals(step.id())
                    && check.token().equals("service")) {
                register(node, check);
            }
        }
        deleteOld.run();
    }

    /** The response promises that the catalog and the agent already have the change, so this does not wait for it. */
    private void setMaintenanceRemotely(Step step) {
        // A server that has just restarted may not have found the agent yet, although the catalog lists it.
        await(step.node() + " is a live member")
                .until(() -> machines.api(Model.SERVER).get("agent/members").findParents("Name").stream()
                        .anyMatch(member -> member.path("Name").asText().equals(step.node())
                                && member.path("Status").asInt() == 1));
        Api via = machines.api(step.get("via"));
        via.as(caller(step).token())
                .put(
                        "praetor/maintenance",
                        Map.of("Node", step.node(), "ServiceID", step.id(), "Enable", step.is("enable")));

        String check = Check.maintenance(step.id()).id();
        assertThat(via.get("health/node/" + step.node())
                        .findValuesAsText("CheckID")
                        .contains(check))
                .as("the catalog has %s", check)
                .isEqualTo(step.is("enable"));
        assertThat(machines.api(step.node()).get("agent/checks").has(check))
                .as("the agent has %s", check)
                .isEqualTo(step.is("enable"));
    }

    private Api caller(Step step) {
        return machines.api(step.node()).as(tokens.chosen(step.node(), step.get("token"), step.id()));
    }

    private Api owner(String node, Check check) {
        return machines.api(node).as(definitions(node).token(check));
    }

    private Definitions definitions(String node) {
        return new Definitions(node, tokens, applications);
    }
}
