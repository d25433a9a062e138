package dev.praetor.agent.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentToken;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.local.CheckRunners;
import dev.praetor.agent.local.CheckState;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.Registrar;
import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.local.StoreChange;
import dev.praetor.agent.local.StoredDefinitions;
import dev.praetor.agent.sync.AntiEntropy;
import dev.praetor.agent.sync.SyncSettings;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.check.CheckType;
import dev.praetor.model.catalog.HealthCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An agent's real registrar and anti-entropy. Its data directory is in memory, and the test supplies the check results.
 * Not thread-safe.
 */
final class SimulatedAgent implements AutoCloseable {

    private final SimulatedServers servers;
    private final Random random;
    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final AgentTokens tokens = new AgentTokens(null);
    private final MemoryStore store = new MemoryStore();

    private LocalState local = new LocalState();
    private AntiEntropy antiEntropy;
    private Registrar registrar;

    SimulatedAgent(SimulatedServers servers, Random random, String agentToken) {
        this.servers = servers;
        this.random = random;
        setToken(agentToken);
        start();
        tokens.onChange(() -> antiEntropy.tokensChanged());
    }

    private void start() {
        antiEntropy = new AntiEntropy(
                SyncSettings.DEFAULTS,
                SimulatedServers.NODE,
                local,
                servers,
                store,
                tokens,
                AclObserver.NONE,
                timers,
                clock,
                Runnable::run,
                random,
                () -> 1);
        registrar = new Registrar(
                SimulatedServers.NODE, local, new NoRunners(), store, antiEntropy, SidecarSettings.DEFAULTS, clock);
        registrar.start(store.load(), List.of(), List.of(), List.of(), 0);
        antiEntropy.start(
                List.of(), registrar::deregisterService, registrar::applyMaintenance, registrar::passedWithin);
    }

    /** Starts from the data directory, as after a crash. Checks are critical until their next result. */
    void restart() {
        antiEntropy.close();
        servers.inFlight.clear();
        local = new LocalState();
        start();
    }

    String token() {
        return tokens.ofAgent();
    }

    void setToken(String secret) {
        try {
            tokens.set(AgentToken.AGENT, secret);
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    LocalSnapshot state() {
        return local.snapshot();
    }

    Registrar registrar() {
        return registrar;
    }

    List<String> rejected() {
        return antiEntropy.rejected().stream().map(RejectedEntry::description).toList();
    }

    /** @param definition in the format of a configuration file */
    Reply<Done> register(Map<String, ?> definition, String token) {
        return registrar.registerService(ConfiguredDefinitions.service(definition), token, Origin.API, false);
    }

    /** Registers an instance whose check has the ID {@code service:ID}. Its metadata decides how much room it needs. */
    Reply<Done> register(String id, long port, int metaLength, String token) {
        Map<String, ?> check = Map.of("ttl", "1h");
        Map<String, ?> meta = Map.of("m", "x".repeat(metaLength));
        return register(Map.of("name", id, "port", port, "meta", meta, "check", check), token);
    }

    /** @param serviceId empty for a node check */
    Reply<Done> addCheck(String id, String serviceId, String notes, String token) {
        Map<String, ?> check = Map.of("id", id, "name", id, "service_id", serviceId, "notes", notes, "ttl", "1h");
        return registrar.registerCheck(ConfiguredDefinitions.check(check), token, Origin.API);
    }

    /** Starts or ends the drain of an instance, or of the node for an empty ID. */
    Reply<Done> drain(String serviceId, boolean enable, String reason, String token) {
        return serviceId.isEmpty()
                ? registrar.nodeMaintenance(enable, reason, token)
                : Objects.requireNonNull(registrar.serviceMaintenance(serviceId, enable, reason, token));
    }

    /** Records a regular result, which also ends a suspicion. */
    void report(String checkId, String status) {
        Long since = status.equals(HealthCheck.CRITICAL) ? Long.valueOf(clock.nanoTime()) : null;
        LocalCheck check = Objects.requireNonNull(state().check(checkId));
        local.update(snapshot ->
                snapshot.with(check.with(status, "is " + status, since).suspect(null)));
    }

    void suspect(String checkId) {
        LocalCheck check = Objects.requireNonNull(state().check(checkId));
        local.update(snapshot -> snapshot.with(check.suspect("The port is closed")));
    }

    /** Delivers up to this many calls, in any order. */
    void deliver(int limit) {
        for (int count = 0; count < limit && !servers.inFlight.isEmpty(); count++) {
            servers.inFlight.remove(random.nextInt(servers.inFlight.size())).run();
        }
    }

    /** Syncs all that can be synced without a timer. */
    void settle() {
        deliver(10_000);
        assertThat(servers.inFlight).as("the calls of a sync that does not end").isEmpty();
    }

    /** Lets time pass without delivering any call. */
    void advance(Duration time) {
        timers.advance(time);
    }

    /** Syncs while time passes. */
    void run(Duration time) {
        settle();
        for (long second = 0; second < time.toSeconds(); second += 5) {
            advance(Duration.ofSeconds(5));
            settle();
        }
    }

    @Override
    public void close() {
        antiEntropy.close();
    }

    private static final class MemoryStore implements DefinitionStore {

        private final Map<String, LocalService> services = new TreeMap<>();
        private final Map<String, LocalCheck> checks = new TreeMap<>();

        @Override
        public Reply<Done> write(List<StoreChange> changes) {
            for (StoreChange change : changes) {
                switch (change) {
                    case StoreChange.PutService put ->
                        services.put(put.service().id(), put.service());
                    case StoreChange.DropService drop -> services.remove(drop.id());
                    case StoreChange.PutCheck put -> checks.put(put.check().id(), put.check());
                    case StoreChange.DropCheck drop -> checks.remove(drop.id());
                    default -> {}
                }
            }
            return Reply.of(Done.DONE);
        }

        @Override
        public StoredDefinitions load() {
            return new StoredDefinitions(
                    List.copyOf(services.values()), List.copyOf(checks.values()), List.of(), List.of());
        }
    }

    private static final class NoRunners implements CheckRunners {

        @Override
        public @Nullable String rejection(CheckType type, Origin origin) {
            return null;
        }

        @Override
        public void start(LocalCheck check) {}

        @Override
        public void resume(LocalCheck check, CheckState state) {}

        @Override
        public void stop(String checkId) {}

        @Override
        public boolean passedWithin(String checkId, Duration age) {
            return false;
        }

        @Override
        public boolean updateTtl(String checkId, String status, String output) {
            return false;
        }
    }
}
