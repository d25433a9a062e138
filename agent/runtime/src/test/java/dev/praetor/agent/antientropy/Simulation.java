package dev.praetor.agent.antientropy;

import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One generated history of an agent and its servers, and the properties that must hold in it. Not thread-safe. */
final class Simulation implements AutoCloseable {

    private static final List<String> SERVICES = List.of("web", "db");
    private static final int EPISODES = 12;
    private static final int MAX_STEPS = 8;

    /** Longer than a full sync and the longest backoff. */
    private static final Duration RECOVERY = Duration.ofSeconds(130);

    enum Fault {
        FULL_STORE,
        OUTAGES,
        RESTARTS,
        DELETED_TOKENS,
        NODE_ONLY_AGENT_TOKEN,
        DELETED_AGENT_TOKEN,
        SUSPICIONS,
        CONSUL_SERVERS
    }

    private final long seed;
    private final Set<Fault> faults;
    private final Random random;
    private final SimulatedServers servers = new SimulatedServers();
    private final SimulatedAgent agent;
    private final List<String> trace = new ArrayList<>();

    /** The instances that the catalog has accepted, and that nobody has deregistered since. */
    private final Set<String> accepted = new HashSet<>();

    /** The endpoints that were healthy on the agent at some time since it was last in sync. */
    private final Set<String> recentlyHealthy = new HashSet<>();

    private List<String> passing = List.of();
    private int registrations;

    /** Whether a call may have failed in this episode, so that the agent may wait for a timer. */
    private boolean interrupted;

    Simulation(long seed, Set<Fault> faults) {
        this.seed = seed;
        this.faults = faults;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        servers.likeConsul = faults.contains(Fault.CONSUL_SERVERS);
        servers.onDelivered = this::requireNoFalseRecovery;
        agent = new SimulatedAgent(servers, random, newAgentToken());
        agent.settle();
    }

    private String newAgentToken() {
        return servers.nodeToken(!faults.contains(Fault.NODE_ONLY_AGENT_TOKEN));
    }

    /** Each episode takes some steps while calls are in flight, and then lets the agent reach the servers. */
    void run() {
        for (int episode = 0; episode < EPISODES; episode++) {
            if (faults.contains(Fault.OUTAGES) && random.nextInt(3) == 0) {
                disturbNetwork();
            }
            for (int steps = 1 + random.nextInt(MAX_STEPS); steps > 0; steps--) {
                step();
                rememberHealthy();
                agent.deliver(random.nextInt(6));
            }
            servers.network = SimulatedServers.Network.UP;
            agent.settle();
            if (!interrupted) {
                trace.add("in sync, without a timer");
                requireInSync(false);
            }
            agent.run(RECOVERY);
            trace.add("in sync");
            requireInSync(true);
            interrupted = false;
            recentlyHealthy.clear();
            rememberHealthy();
        }
    }

    private void step() {
        String id = pick(SERVICES);
        LocalService service = agent.state().service(id);
        List<LocalCheck> probes = agent.state().checks().values().stream()
                .filter(check -> !check.isMaintenance() && !check.check().isSuspicion())
                .toList();
        String owner = service == null || random.nextInt(4) == 0 ? "" : id;
        switch (random.nextInt(21)) {
            case 0, 1, 2, 3 -> register(id, service);
            case 4 -> deregister(id);
            case 5, 6, 7, 8, 9 -> {
                if (!probes.isEmpty()) {
                    report(pick(probes).id(), pick(List.of("passing", "passing", "passing", "critical", "warning")));
                }
            }
            case 10 -> heal(probes);
            case 11, 12, 17 -> drain(owner);
            case 13 -> toggleSecondCheck(owner);
            case 14, 15 -> suspect(probes);
            case 16 -> {
                trace.add("wait");
                agent.advance(Duration.ofSeconds(random.nextInt(70)));
            }
            default -> fault();
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String newToken(String owner) {
        return owner.isEmpty() ? servers.nodeToken(false) : servers.serviceToken(owner);
    }

    private void register(String id, @Nullable LocalService existing) {
        String token = existing != null && random.nextBoolean() ? existing.token() : newToken(id);
        int port = 9001 + random.nextInt(2);
        // Most definitions are larger than the last, so a full store rejects them.
        int size = random.nextInt(4) == 0 ? 1 : 16 * (++registrations % 32);
        if (faults.contains(Fault.DELETED_TOKENS) && random.nextInt(4) == 0) {
            servers.delete(token);
        }
        trace.add("register " + id + ":" + port + " size=" + size + " validToken=" + servers.isValid(token));
        agent.register(id, port, size, token).whenDone(_ -> {});
    }

    private void deregister(String id) {
        Reply<Done> done = agent.registrar().deregisterService(id);
        if (done != null) {
            trace.add("deregister " + id);
            accepted.remove(id);
            done.whenDone(_ -> {});
        }
    }

    private void report(String checkId, String status) {
        trace.add(checkId + " is " + status);
        agent.report(checkId, status);
    }

    private void heal(List<LocalCheck> probes) {
        for (LocalCheck check : probes) {
            report(check.id(), HealthCheck.PASSING);
            rememberHealthy();
        }
    }

    private void drain(String owner) {
        boolean enable = agent.state().checksOf(owner).stream().noneMatch(LocalCheck::isMaintenance);
        trace.add((enable ? "drain '" : "undrain '") + owner + "'");
        agent.drain(owner, enable, "r".repeat(pick(List.of(0, 5000))), newToken(owner))
                .whenDone(_ -> {});
    }

    private void toggleSecondCheck(String owner) {
        String id = "second:" + owner;
        boolean add = agent.state().check(id) == null || random.nextBoolean();
        trace.add((add ? "register " : "deregister ") + id);
        Reply<Done> done = add
                ? agent.addCheck(id, owner, "n".repeat(pick(List.of(0, 300))), newToken(owner))
                : agent.registrar().deregisterCheck(id);
        Objects.requireNonNull(done).whenDone(_ -> {});
    }

    private void suspect(List<LocalCheck> probes) {
        List<LocalCheck> healthy =
                probes.stream().filter(check -> check.check().isPassing()).toList();
        if (faults.contains(Fault.SUSPICIONS) && !healthy.isEmpty()) {
            String id = pick(healthy).id();
            trace.add("suspect " + id);
            agent.suspect(id);
        }
    }

    private void fault() {
        switch (pick(faults.stream().sorted().toList())) {
            case FULL_STORE -> {
                servers.setFull(!servers.isFull());
                trace.add("full=" + servers.isFull());
            }
            case OUTAGES -> disturbNetwork();
            case RESTARTS -> {
                // Consul's servers name no hidden entries, so a removal that has not reached them is lost in a crash.
                if (!servers.likeConsul || (!interrupted && servers.inFlight.isEmpty())) {
                    trace.add("restart");
                    agent.restart();
                }
            }
            case DELETED_TOKENS -> {
                List<LocalCheck> checks = List.copyOf(agent.state().checks().values());
                if (!checks.isEmpty()) {
                    LocalCheck check = pick(checks);
                    trace.add("delete the token of " + check.id());
                    servers.delete(check.token());
                }
            }
            case DELETED_AGENT_TOKEN -> {
                trace.add(hasIdentity() ? "delete the agent token" : "set a new agent token");
                if (hasIdentity()) {
                    servers.delete(agent.token());
                } else {
                    agent.setToken(newAgentToken());
                    interrupted |= !servers.inFlight.isEmpty();
                }
            }
            case NODE_ONLY_AGENT_TOKEN, SUSPICIONS, CONSUL_SERVERS -> {}
        }
    }

    private void disturbNetwork() {
        servers.network = pick(List.of(SimulatedServers.Network.values()));
        interrupted = true;
        trace.add("network " + servers.network);
    }

    private boolean hasIdentity() {
        return servers.isValid(agent.token());
    }

    private List<LocalCheck> checksOf(String id) {
        return Stream.concat(agent.state().checksOf(id).stream(), agent.state().checksOf("").stream())
                .toList();
    }

    private static String endpoint(LocalService service) {
        return service.id() + ":" + service.service().port();
    }

    /** A suspicion is left out, because it may be rejected without consequences. */
    private void rememberHealthy() {
        for (LocalService service : agent.state().services().values()) {
            if (checksOf(service.id()).stream()
                    .noneMatch(
                            each -> each.check().isCritical() && !each.check().isSuspicion())) {
                recentlyHealthy.add(endpoint(service));
            }
        }
    }

    /** Holds after every write, as long as the agent can write its node's health. */
    private void requireNoFalseRecovery() {
        List<String> before = passing;
        passing = servers.passing();
        if (!faults.contains(Fault.DELETED_AGENT_TOKEN)) {
            for (String endpoint : passing) {
                require(
                        before.contains(endpoint) || recentlyHealthy.contains(endpoint),
                        endpoint + " recovers, but was never healthy");
            }
        }
    }

    /** @param retried whether every rejected write has been tried again */
    private void requireInSync(boolean retried) {
        Map<String, NodeService> stored = servers.instances();
        Map<String, HealthCheck> rows = servers.checks();
        for (LocalService service : agent.state().services().values()) {
            NodeService instance = stored.get(service.id());
            require(instance != null || !accepted.contains(service.id()), service.id() + " was accepted, but is gone");
            if (retried && !servers.isFull() && servers.isValid(service.token())) {
                require(
                        instance != null && instance.port() == service.service().port(),
                        endpoint(service) + " is not registered");
            }
            if (instance != null && (hasIdentity() || servers.isValid(service.token()))) {
                requireHealth(service, instance, rows, retried);
            }
        }
        if (hasIdentity()) {
            stored.keySet().forEach(id -> require(agent.state().service(id) != null, id + " was removed, but remains"));
            for (String id : rows.keySet()) {
                boolean fromServers = id.equals(HealthCheck.SERF_HEALTH) || id.startsWith("_unsynced:");
                require(fromServers || agent.state().check(id) != null, "check " + id + " was removed, but remains");
            }
            for (String id : rows.keySet()) {
                boolean fromServers = id.equals(HealthCheck.SERF_HEALTH) || id.startsWith("_unsynced:");
                require(fromServers || agent.state().check(id) != null, "check " + id + " was removed, but remains");
            }
        }
        if (retried) {
            accepted.addAll(stored.keySet());
            accepted.retainAll(agent.state().services().keySet());
        }
    }

    private void requireHealth(
            LocalService service, NodeService instance, Map<String, HealthCheck> rows, boolean retried) {
        String endpoint = instance.id() + ":" + instance.port();
        boolean listed = servers.passing().contains(endpoint);
        require(!listed || endpoint.equals(endpoint(service)), endpoint + " passes, but no check probes it");
        for (LocalCheck each : checksOf(service.id())) {
            HealthCheck check = each.check();
            // Only a stored check can be suspect, and only the node can say so of its own.
            boolean optional = check.isSuspicion()
                    && (!rows.containsKey(check.checkId().substring(HealthCheck.SUSPICION.length()))
                            || (check.serviceId().isEmpty() && !hasIdentity()));
            require(!listed || check.isPassing() || optional, endpoint + " passes, but " + each.id() + " fails");
        }
        boolean healthy = endpoint.equals(endpoint(service))
                && checksOf(service.id()).stream().allMatch(each -> each.check().isPassing());
        for (HealthCheck row : rows.values()) {
            // Without its node's token, the agent can only change the rows that it knows, and those of its instances.
            boolean changeable = hasIdentity()
                    ? row.serviceId().isEmpty() || row.serviceId().equals(service.id())
                    : row.serviceId().equals(service.id())
                            && (!faults.contains(Fault.RESTARTS)
                                    || row.isSuspicion()
                                    || agent.state().check(row.checkId()) != null);
            if (changeable && healthy && (retried || hasIdentity())) {
                require(row.isPassing(), endpoint + " is healthy, but " + row.checkId() + " keeps it out");
                require(
                        agent.state().check(row.checkId()) != null
                                || row.checkId().equals(HealthCheck.SERF_HEALTH),
                        row.checkId() + " was removed, but remains");
            }
        }
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            List<String> rows = servers.checks().values().stream()
                    .map(check -> check.checkId() + "=" + check.status())
                    .toList();
            throw new AssertionError(violation + "\nseed " + seed + " with " + faults + "\ncatalog: " + rows
                    + "\nagent: " + agent.state().checks().values() + "\n" + String.join("\n", trace));
        }
    }

    @Override
    public void close() {
        agent.close();
        servers.close();
    }
}
