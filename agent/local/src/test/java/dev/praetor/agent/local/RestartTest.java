package dev.praetor.agent.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.check.CheckDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start from the data directory gives the same definitions as the reloads before it. */
class RestartTest {

    @TempDir
    Path directory;

    private FileStore store;
    private LocalState state;
    private FakeRunners runners;
    private Registrar registrar;

    private void restart(List<ServiceDefinition> services, CheckDefinition... checks) {
        stop();
        store = new FileStore(directory);
        state = new LocalState();
        runners = new FakeRunners();
        state.listen(new ExposedPorts(state, SidecarSettings.DEFAULTS.exposePorts()));
        state.listen(new PortRecorder(state, store, SidecarSettings.DEFAULTS.sidecarPorts()));
        registrar = new Registrar(
                new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null),
                state,
                runners,
                store,
                () -> Reply.of(Done.DONE),
                SidecarSettings.DEFAULTS,
                new ManualClock());
        registrar.validate(store.load(), services, List.of(checks));
        registrar.start(store.load(), services, List.of(checks), List.of(), 0);
    }

    @AfterEach
    void stop() {
        if (store != null) {
            store.close();
        }
    }

    private static List<ServiceDefinition> meshed(boolean expose, String... names) {
        return Stream.of(names)
                .map(name -> ConfiguredDefinitions.service(Map.of(
                        "name",
                        name,
                        "check",
                        Map.of("http", "http://127.0.0.1:1/", "interval", "1s"),
                        "connect",
                        Map.of("sidecar_service", Map.of("proxy", Map.of("expose", Map.of("checks", expose)))))))
                .toList();
    }

    private List<Integer> ports(String service) {
        return List.of(
                state.snapshot().service(Sidecars.id(service)).service().port(),
                state.snapshot().check("service:" + service).check().exposedPort());
    }

    @Test
    void portsSurviveWhateverTheOrderOfTheFiles() throws Exception {
        restart(meshed(true, "db"));
        registrar.reconfigure(meshed(true, "cache", "db"), List.of()).await();
        restart(meshed(true, "added", "cache", "db"));
        assertThat(ports("db")).containsExactly(21000, 21500);
        assertThat(ports("cache")).containsExactly(21001, 21501);
        assertThat(ports("added")).containsExactly(21002, 21502);
    }

    @Test
    void aCheckKeepsItsPortUntilCentralConfigurationIsKnown() {
        restart(meshed(true, "db"));
        restart(meshed(false, "db"));
        assertThat(ports("db")).containsExactly(21000, 21500);
        state.update(
                snapshot -> snapshot.with(snapshot.service("db-sidecar-proxy").withoutDefaults(CentralStatus.MERGED)));
        assertThat(ports("db")).containsExactly(21000, 0);
    }

    @Test
    void aDatabaseIsRememberedAsHealthyOnlyIfThatWasSaved() throws Exception {
        restart(List.of());
        registrar
                .registerService(ServiceRulesTest.service("""
                    {"Name": "db", "Check": {"PostgreSQL": "postgres://u@db/x", "Role": "primary", "Interval": "1s"}}\
                    """), "", Origin.API, false)
                .await();
        restart(List.of());
        assertThat(runners.calls).containsExactly("start service:db");

        store.write(List.of(new StoreChange.PutState(new CheckState("service:db", "", "passing", 0))))
                .await();
        restart(List.of());
        assertThat(runners.calls).containsExactly("resume service:db");
    }

    @Test
    void aDamagedPortFileIsReplaced() throws Exception {
        Files.writeString(directory.resolve("assigned-ports.json"), "{\"Sidec");
        restart(meshed(true, "db"));
        stop();
        assertThat(store.load().ports())
                .isEqualTo(new AssignedPorts(Map.of("db-sidecar-proxy", 21000), Map.of("service:db", 21500)));
    }

    @Test
    void aFileMayAddACheckToAServiceFromTheApi() throws Exception {
        restart(List.of());
        registrar
                .registerService(ServiceRulesTest.service("{\"Name\":\"app\"}"), "", Origin.API, false)
                .await();
        CheckDefinition check = CheckTypes.definition("\"TTL\":\"1h\",\"ServiceID\":\"app\"");
        registrar.reconfigure(List.of(), List.of(check)).await();
        LocalCheck reloaded = state.snapshot().check("x");
        restart(List.of(), check);
        assertThat(state.snapshot().checksOf("app")).containsExactly(reloaded);
    }

    private void register(String json) throws Exception {
        registrar
                .registerService(ServiceRulesTest.service(json), "secret", Origin.API, false)
                .await();
    }

    private void damage(String... checkIds) throws Exception {
        for (String id : checkIds) {
            Files.write(directory.resolve("checks").resolve(PrivateFiles.nameOf(id)), new byte[64]);
        }
    }

    @Test
    void aDamagedCheckIsCriticalUntilItIsRegisteredAgain() throws Exception {
        String web = "{\"Name\":\"web\",\"Check\":{\"TTL\":\"1h\",\"Status\":\"passing\"}}";
        restart(List.of());
        register(web);
        register("{\"Name\":\"db\",\"Checks\":[{\"TTL\":\"1h\"},{\"TTL\":\"1h\"}]}");
        register("{\"Name\":\"plain\"}");
        damage("service:web", "service:db:2");
        // The first start must keep the damaged files for the second.
        restart(List.of());
        restart(List.of());
        assertThat(state.snapshot().checks()).containsOnlyKeys("service:web", "service:db:1", "service:db:2");
        assertThat(runners.calls).containsExactly("start service:db:1");
        LocalCheck placeholder = state.snapshot().checksOf("web").getFirst();
        assertThat(placeholder.check().status()).isEqualTo("critical");
        assertThat(placeholder.check().output()).contains("damaged");
        assertThat(placeholder.token()).isEqualTo("secret");

        register(web);
        assertThat(runners.calls).endsWith("start service:web");
        registrar.deregisterService("db").await();
        assertThat(store.load().damagedChecks()).isEmpty();
    }

    @Test
    void aDamagedCheckWithACustomIdIsCritical() throws Exception {
        restart(List.of());
        register("{\"Name\":\"web\",\"Check\":{\"CheckID\":\"alive\",\"TTL\":\"1h\",\"Status\":\"passing\"}}");
        // An earlier release saved no owner.
        Files.delete(directory.resolve("check-owners").resolve(PrivateFiles.nameOf("alive")));
        restart(List.of());
        registrar
                .registerCheck(CheckTypes.definition("\"TTL\":\"1h\""), "", Origin.API)
                .await();
        damage("alive", "x");
        restart(List.of());
        assertThat(state.snapshot().checks().values())
                .map(each -> each.id() + " " + each.check().serviceId() + " "
                        + each.check().status())
                .containsExactly("alive web critical", "x  critical");

        registrar.deregisterService("web").await();
        registrar.deregisterCheck("x").await();
        assertThat(directory.resolve("check-owners")).isEmptyDirectory();
    }

    @Test
    void aServiceKeepsItsCheckWhenAFileTakesItsIdAtTheStart() throws Exception {
        restart(List.of());
        register("{\"Name\":\"web\",\"Check\":{\"CheckID\":\"x\",\"TTL\":\"1h\"}}");
        for (int start = 0; start < 2; start++) {
            restart(List.of(), CheckTypes.definition("\"TTL\":\"1h\""));
            assertThat(state.snapshot().checksOf("web")).map(LocalCheck::id).containsExactly("service:web:shared:x");
            assertThat(state.snapshot().checksOf("")).map(LocalCheck::id).containsExactly("x");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCheckDoesNotInheritTheLastUpdateOfItsIdsFormerOwner(boolean fromFile) throws Exception {
        restart(List.of());
        register("{\"Name\":\"web\",\"Check\":{\"CheckID\":\"x\",\"TTL\":\"1h\"}}");
        store.write(List.of(new StoreChange.PutState(new CheckState("x", "", "passing", 9))))
                .await();
        if (!fromFile) {
            register("{\"Name\":\"db\",\"Check\":{\"CheckID\":\"x\",\"TTL\":\"1h\"}}");
        }
        ServiceDefinition db =
                ConfiguredDefinitions.service(Map.of("name", "db", "check", Map.of("id", "x", "ttl", "1h")));
        for (int start = 0; start < 2; start++) {
            restart(fromFile ? List.of(db) : List.of());
            assertThat(state.snapshot().checksOf("db"))
                    .map(each -> each.check().status())
                    .containsExactly("critical");
        }
    }

    @Test
    void aCrashWhileACheckIdChangesItsOwnerLeavesTheFormerOneACheck() throws Exception {
        restart(List.of());
        String service = "{\"Name\":\"%s\",\"Check\":{\"CheckID\":\"alive\",\"TTL\":\"1h\"}}";
        register(service.formatted("web"));
        LocalSnapshot before = state.snapshot();
        LocalSnapshot after = Registration.of(
                        "n",
                        ServiceRulesTest.service(service.formatted("db")),
                        "",
                        Origin.API,
                        SidecarSettings.DEFAULTS,
                        _ -> 0)
                .getFirst()
                .addTo(before, false);
        for (StoreChange write : DefinitionChange.of(before, after).puts(after)) {
            store.write(List.of(write)).await();
            assertThat(store.load().checks())
                    .anyMatch(each -> each.check().serviceId().equals("web"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"_suspect:", "_unsynced:"})
    void theIdsOfMarkersAreReserved(String prefix) {
        restart(List.of());
        assertThatThrownBy(() ->
                        register("{\"Name\":\"web\",\"Check\":{\"CheckID\":\"" + prefix + "db\",\"TTL\":\"1h\"}}"))
                .hasMessageContaining(
                        "\"" + prefix + "db\" is reserved; choose one that does not start with " + prefix);
    }

    @Test
    void maintenanceSurvivesADamagedFileUntilItIsDisabled() throws Exception {
        List<ServiceDefinition> services = List.of(ConfiguredDefinitions.service(Map.of("name", "web")));
        restart(services);
        registrar.nodeMaintenance(true, "", "").await();
        registrar.serviceMaintenance("web", true, "", "").await();
        damage("_node_maintenance", "_service_maintenance:web");
        restart(services);
        assertThat(state.snapshot().checks()).containsOnlyKeys("_node_maintenance", "_service_maintenance:web");

        registrar.nodeMaintenance(false, "", "").await();
        registrar.serviceMaintenance("web", false, "", "").await();
        restart(services);
        assertThat(state.snapshot().checks()).isEmpty();
    }

    @Test
    void maintenanceIsStoredAsInConsulAndSurvivesAReload() throws Exception {
        restart(List.of());
        registrar.nodeMaintenance(true, "", "").await();
        Path file = directory.resolve("checks").resolve(PrivateFiles.nameOf("_node_maintenance"));
        assertThat(Files.readString(file)).contains("\"ChkType\":null", "\"remote\"");
        Files.writeString(file, Files.readString(file).replace("\"remote\"", "\"local\""));
        restart(List.of());
        registrar.reconfigure(List.of(), List.of()).await();
        assertThat(state.snapshot().checks()).containsOnlyKeys("_node_maintenance");
    }

    /** Makes writes of a file fail while deletions still work, as on a full disk. */
    private Path blockWrites(String parent, String id) throws Exception {
        return Files.createDirectories(directory.resolve(parent).resolve(PrivateFiles.nameOf(id) + ".tmp/full"));
    }

    @Test
    void maintenanceIsSavedOnceTheDiskHasRoomAgain() throws Exception {
        restart(List.of());
        Path blocker = blockWrites("checks", "_node_maintenance");
        registrar.nodeMaintenance(true, "", "").await();
        Files.delete(blocker);
        assertThat(store.load().checks()).isEmpty();
        restart(List.of());
        assertThat(state.snapshot().checks()).containsOnlyKeys("_node_maintenance");
    }

    @Test
    void aFailureThatWasNotSavedDoesNotReturnAsPassing() throws Exception {
        restart(List.of());
        store.write(List.of(new StoreChange.PutState(new CheckState("x", "", "passing", 9))))
                .await();
        Path blocker = blockWrites("checks/state", "x");
        store.write(List.of(new StoreChange.PutState(new CheckState("x", "", "critical", 9))))
                .awaitOutcome();
        Files.delete(blocker);
        assertThat(store.load().states()).isEmpty();
    }

    @Test
    void aSavedResultBelongsToTheSameKindOfCheckInAFile() {
        restart(List.of(), CheckTypes.definition("\"TTL\":\"1h\""));
        LocalCheck check = state.snapshot().check("x");
        assertThat(new SavedResult("x", "", "ttl", "ttl", "critical", "", 0).belongsTo(check))
                .isTrue();
        assertThat(new SavedResult("x", "", "", "http", "critical", "", 0).belongsTo(check))
                .isFalse();
        assertThat(new SavedResult("x", "", "", "", "critical", "", 0).belongsTo(check))
                .isTrue();
    }

    @Test
    void aCrashDuringARegistrationLeavesNoServiceWithoutItsChecks() throws Exception {
        restart(List.of());
        LocalSnapshot registered = LocalSnapshot.EMPTY;
        for (Registration each : Registration.of(
                "n", meshed(false, "db").getFirst(), "", Origin.API, SidecarSettings.DEFAULTS, _ -> 21000)) {
            registered = each.addTo(registered, false);
        }
        List<StoreChange> writes =
                DefinitionChange.of(LocalSnapshot.EMPTY, registered).puts(registered);
        for (int written = 1; written <= writes.size(); written++) {
            store.write(writes.subList(0, written)).await();
            restart(List.of());
            for (String id : state.snapshot().services().keySet()) {
                assertThat(state.snapshot().checksOf(id)).hasSameSizeAs(registered.checksOf(id));
            }
        }
        assertThat(state.snapshot().services()).containsOnlyKeys("db", "db-sidecar-proxy");
    }
}
