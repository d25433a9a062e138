package dev.praetor.interop.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.acl.AclAgent.Response;
import dev.praetor.interop.acl.AclAgent.Token;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Registrations through the agent with narrow or deleted tokens. The agent responds only after it has synced a change
 * to the catalog.
 */
@Tag("slow")
class AgentRegistrationPermissionsTest {

    private static final String ROOT = AclAgent.MANAGEMENT;
    private static final String NODE_IDENTITY =
            "node \"interop\" { policy = \"write\" } service_prefix \"\" { policy = \"read\" }";

    private static AclAgent agent;

    @BeforeAll
    static void start(@TempDir Path directory) {
        agent = AclAgent.start(directory, null, List.of());
    }

    @AfterAll
    static void stop() {
        agent.close();
    }

    @BeforeEach
    void useAManagementAgentToken() {
        agent.setToken("agent", ROOT);
    }

    private static Token writerOf(String service) {
        return agent.token("service \"" + service + "\" { policy = \"write\" }");
    }

    private static Response register(String name, String id, String checkId) {
        String body = """
            {"Name": "%s", "ID": "%s", "Check": {"CheckID": "%s", "TTL": "1h", "Status": "passing"}}\
            """.formatted(name, id, checkId);
        return agent.send(
                "PUT", "/v1/agent/service/register", body, writerOf(name).secret(), true);
    }

    /** Registers a service with an alias check, whose status changes have no caller and so no caller's token. */
    private static void registerWithAlias(String name) {
        String source = name + "-source";
        register(source, source, source);
        String body = """
            {"Name": "%s", "Check": {"CheckID": "%s-alive", "AliasService": "%s", "Status": "passing"}}\
            """.formatted(name, name, source);
        assertThat(agent.send(
                                "PUT",
                                "/v1/agent/service/register",
                                body,
                                writerOf(name).secret(),
                                true)
                        .status())
                .isEqualTo(200);
    }

    /** Changes the status of a service's alias check, and waits until the agent has tried to sync it. */
    private static void setAliasStatus(String name, String status) {
        agent.put("/v1/agent/check/update/" + name + "-source", "{\"Status\": \"" + status + "\"}");
        await().untilAsserted(() -> assertThat(get("/v1/agent/health/service/id/" + name + "?format=text"))
                .isEqualTo(status));
        // The response to a registration follows the sync of all earlier changes.
        register("barrier", "barrier-" + name + "-" + status, "");
    }

    private static void deleteTokenOf(String service) {
        assertThat(agent.send("DELETE", "/v1/acl/token/" + writerOf(service).accessor(), "", ROOT, true)
                        .status())
                .isEqualTo(200);
    }

    private static String get(String path) {
        return agent.send("GET", path, "", ROOT, true).body();
    }

    @Test
    void aServiceCannotTakeOverAnotherCheckByItsId() {
        assertThat(register("orders", "orders", "").status()).isEqualTo(200);
        agent.put("/v1/agent/check/register", "{\"Name\": \"disk\", \"TTL\": \"1h\"}");

        assertThat(register("intruder", "intruder", "service:orders").body()).contains("'service:write' on \"orders\"");
        assertThat(register("intruder", "intruder", "disk").body()).contains("'node:write' on \"interop\"");
        assertThat(get("/v1/agent/checks")).doesNotContain("intruder");
        agent.put("/v1/agent/check/deregister/disk", "");
    }

    @Test
    void anIdInAnotherCaseDoesNotRemoveAnotherServiceFromTheCatalog() {
        register("db", "db-1", "db-alive");
        register("other", "DB-1", "other-alive");
        register("other", "other", "DB-ALIVE");
        for (String path : List.of("service/deregister/DB-1", "check/deregister/DB-ALIVE")) {
            assertThat(agent.send(
                                    "PUT",
                                    "/v1/agent/" + path,
                                    "",
                                    writerOf("other").secret(),
                                    true)
                            .status())
                    .isEqualTo(200);
        }
        assertThat(get("/v1/health/service/db")).contains("\"db-1\"", "\"db-alive\"");
    }

    @Test
    void statusChangesReachTheCatalogAfterTheRegisteringTokenIsDeleted() {
        register("web", "web", "web-alive");
        deleteTokenOf("web");

        agent.put("/v1/agent/check/fail/web-alive?note=down", "");
        assertThat(get("/v1/health/checks/web")).contains("\"critical\"", "\"down\"");
        agent.put("/v1/agent/check/pass/web-alive", "");
        assertThat(get("/v1/health/checks/web")).contains("\"passing\"");
    }

    @Test
    void aCheckIsWrittenWithTheAgentTokenAfterItsOwnIsDeleted() {
        registerWithAlias("job");
        deleteTokenOf("job");

        setAliasStatus("job", "critical");
        await().untilAsserted(() -> assertThat(get("/v1/health/checks/job")).contains("\"critical\""));
        setAliasStatus("job", "passing");
        await().untilAsserted(() -> assertThat(get("/v1/health/checks/job")).contains("\"passing\""));
    }

    @Test
    void historyNamesTheCallerOfEachChangeThroughTheAgent() {
        register("cart", "cart", "cart-alive");
        Token operator = agent.token("service_prefix \"cart\" { policy = \"write\" }");
        for (String path : List.of(
                "check/fail/cart-alive",
                "service/maintenance/cart?enable=true",
                "service/maintenance/cart?enable=false",
                "check/deregister/cart-alive",
                "service/deregister/cart")) {
            String before = get("/v1/praetor/history?name=cart&limit=1");
            agent.send("PUT", "/v1/agent/" + path, "", operator.secret(), true);
            assertThat(get("/v1/praetor/history?name=cart&limit=1"))
                    .as(path)
                    .isNotEqualTo(before)
                    .contains(operator.accessor())
                    .containsIgnoringWhitespaces("\"Address\":\"127.0.0.1\",\"Node\":\"interop\"}");
        }
    }

    @Test
    void aSidecarThatTheCallerMayNotWriteIsDeregisteredWithTheAgentToken() {
        agent.put(
                "/v1/agent/service/register",
                "{\"Name\": \"mail\", \"Port\": 25, \"Connect\": {\"SidecarService\": {}}}");
        assertThat(get("/v1/catalog/services")).contains("mail-sidecar-proxy");

        agent.send(
                "PUT", "/v1/agent/service/deregister/mail", "", writerOf("mail").secret(), true);
        assertThat(get("/v1/catalog/services")).doesNotContain("mail");
    }

    @Test
    void aNodeIdentityReportsTheHealthOfAnInstanceWhoseTokenIsDeleted() {
        agent.setToken("agent", agent.token(NODE_IDENTITY).secret());
        registerWithAlias("api");
        deleteTokenOf("api");

        for (String status : List.of("warning", "passing", "critical")) {
            setAliasStatus("api", status);
            await().untilAsserted(() -> assertThat(get("/v1/health/checks/api"))
                    .contains("api-alive", "\"" + status + "\"")
                    .containsOnlyOnce("CheckID"));
        }

        agent.put("/v1/agent/service/register", """
            {"Name": "api", "Check": {"CheckID": "api-alive", "TTL": "1h"}}\
            """);
        assertThat(get("/v1/health/service/api")).contains("api-alive", "\"critical\"");
    }
}
