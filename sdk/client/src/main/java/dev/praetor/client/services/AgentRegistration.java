package dev.praetor.client.services;

import dev.praetor.client.EndedException;
import dev.praetor.client.PraetorException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.Address;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Failures;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.time.ClientThread;
import dev.praetor.client.watch.Backoff;
import dev.praetor.client.watch.WatchLoop;
import dev.praetor.client.watch.WatchLoopListener;
import dev.praetor.client.watch.WatchQuery;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Keeps a service registered with one agent. A blocking query returns as soon as the agent loses the service, which
 * triggers a new registration. Confined to the client thread.
 *
 * <p>If the cluster owns the registration, all servers act as that agent, so each request may use any address.
 *
 * <p>Its requests state what is true now, so they are sent until an agent confirms them or they become outdated. If a
 * frozen server delivers one late, the next heartbeat corrects the status, and the blocking query restores the service.
 */
final class AgentRegistration implements WatchLoopListener {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    /** Kept short because the agent is local and other services are waiting to discover this instance. */
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

    /**
     * The retry delay after a rejection or a failed deregistration. Permissions can change, and agents can come back.
     */
    static final Duration SLOW_RETRY_DELAY = Duration.ofSeconds(20);

    private static final Duration OWNER_LOOKUP_DELAY = Duration.ofSeconds(1);

    private final ClientThread thread;
    private final ExecutorService workers;
    private final Agents all;
    private final Definition definition;
    /** Completes when the first registration succeeds or is rejected. */
    private final CompletableFuture<Boolean> firstRegistration = new CompletableFuture<>();

    /** The agent syncs a service with the token that registered it, so a new token needs a new registration. */
    private final Runnable tokenChanged = this::registerWithNewToken;

    /** The path of each heartbeat that may still be resent. */
    private final IdentityHashMap<CompletableFuture<?>, String> pendingHeartbeats = new IdentityHashMap<>();

    private Agents agent;
    private WatchLoop loop;
    private CompletableFuture<AgentResponse> attempt = new CompletableFuture<>();
    private boolean clusterOwned;
    private boolean previouslyRegistered;
    private boolean registering;
    private boolean watching;
    private boolean stopped;

    /**
     * @param previouslyRegistered whether the service was previously registered with another agent
     */
    AgentRegistration(Cluster cluster, Address address, Definition definition, boolean previouslyRegistered) {
        this.all = cluster.agents();
        this.thread = all.thread();
        this.workers = cluster.workers();
        this.agent = all.withOnly(address);
        this.definition = definition;
        this.previouslyRegistered = previouslyRegistered;
        this.loop = newLoop();
    }

    private WatchLoop newLoop() {
        WatchQuery request = new WatchQuery(path(""), WatchQuery.CursorType.HASH);
        WatchLoop created =
                new WatchLoop(agent, request, new Backoff(MAX_BACKOFF, new Random()), (requested, response) -> {});
        created.add(this);
        return created;
    }

    private String path(String action) {
        return "/v1/agent/service/" + action + Request.encode(definition.id());
    }

    CompletableFuture<Boolean> firstRegistration() {
        return firstRegistration;
    }

    boolean isClusterOwned() {
        return clusterOwned;
    }

    /** Returns whether a registration has succeeded, which reveals its owner. */
    boolean isAccepted() {
        return watching;
    }

    /** Returns how long the agent has been unreachable. */
    Duration outageDuration() {
        return agent.reachability().outageDuration();
    }

    private void registerWithNewToken() {
        thread.execute(this::register);
    }

    /** Registers the service, retrying until it succeeds. */
    void register() {
        if (registering || stopped) {
            return;
        }
        registering = true;
        Futures.whenDone(
                CompletableFuture.supplyAsync(definition::runCheck, workers),
                (results, error) -> thread.execute(() -> {
                    if (results != null) {
                        send(results);
                    }
                }));
    }

    private void send(List<Optional<String>> results) {
        if (stopped) {
            return;
        }
        // Only the checks of an earlier process need replacing. Doing it later would end maintenance mode.
        Request put = Request.put(
                "/v1/agent/service/register" + (watching ? "" : "?replace-existing-checks=true"),
                definition.json(results, previouslyRegistered));
        attempt = new Calls(agent).begin(put, RetryPolicy.NEVER);
        Futures.whenDone(attempt, (response, failure) -> {
            registering = false;
            if (failure instanceof RefusedException permanent) {
                rejected(permanent);
            } else if (failure != null) {
                scheduleRetry(Failures.unwrap(failure), attempt.isCancelled() ? Duration.ZERO : MAX_BACKOFF);
            } else if (response.status() == 200 && response.text().isEmpty()) {
                setClusterOwned(isFromCluster(response));
                registered();
                reportOutputs(results);
            } else {
                rejected(response.toRefusedException(put));
            }
        });
    }

    private static boolean isFromCluster(AgentResponse response) {
        return response.header("x-praetor-owner").equals("cluster");
    }

    /**
     * If the agent is down before it has accepted the service, finds out whether the other addresses are servers that
     * act as one agent, and registers there. Otherwise this is a local agent, which may still be starting.
     */
    void scheduleOwnerLookup(Address next) {
        thread.after(OWNER_LOOKUP_DELAY, () -> {
            if (watching || stopped) {
                return;
            }
            if (agent.reachability().isUnreachable()) {
                lookUpOwner(next);
            } else {
                scheduleOwnerLookup(next);
            }
        });
    }

    private void lookUpOwner(Address next) {
        Agents others = all.startingAt(next);
        Futures.whenDone(new Calls(others).begin(Request.get(path("")), RetryPolicy.ALWAYS), (response, failure) -> {
            if (response != null && isFromCluster(response) && !watching && !stopped) {
                agent = others;
                setClusterOwned(true);
                attempt.cancel(true);
            }
        });
    }

    private void rejected(RefusedException reason) {
        LOG.log(System.Logger.Level.WARNING, reason.getMessage());
        firstRegistration.completeExceptionally(reason);
        scheduleRetry(reason, SLOW_RETRY_DELAY);
    }

    private void scheduleRetry(Throwable failure, Duration delay) {
        if (!(failure instanceof EndedException)) {
            thread.after(delay, this::register);
        }
    }

    /** Switches between all addresses and only the one that has just responded. */
    private void setClusterOwned(boolean owned) {
        if (owned == clusterOwned || stopped) {
            return;
        }
        clusterOwned = owned;
        Address accepted = agent.addresses().get(agent.addresses().latest());
        agent = owned ? all.startingAt(accepted) : all.withOnly(accepted);
        loop.stop();
        loop = newLoop();
        if (watching) {
            loop.poll();
        }
    }

    private void registered() {
        loop.forgetLatest();
        if (!watching && !stopped) {
            watching = true;
            agent.exchanges().token().addListener(tokenChanged);
            loop.poll();
            for (int index = 0; index < definition.checks().size(); index++) {
                scheduleHeartbeat(index);
            }
        }
        previouslyRegistered = true;
        firstRegistration.complete(true);
    }

    /** A registration cannot carry the output of a check. */
    private void reportOutputs(List<Optional<String>> results) {
        for (int index = 0; index < results.size(); index++) {
            if (!stopped && !results.get(index).orElse("").isEmpty()) {
                evaluate(index);
            }
        }
    }

    private void scheduleHeartbeat(int index) {
        if (definition.checks().get(index).healthy().isPresent()) {
            thread.after(definition.checks().get(index).interval(), () -> heartbeat(index));
        }
    }

    private void heartbeat(int index) {
        if (!stopped) {
            scheduleHeartbeat(index);
            evaluate(index);
        }
    }

    /** Sends all heartbeats ahead of their schedule. */
    void sendHeartbeats() {
        for (int index = 0; index < definition.checks().size(); index++) {
            if (watching && !stopped && definition.checks().get(index).healthy().isPresent()) {
                evaluate(index);
            }
        }
    }

    /** Evaluates a heartbeat check and reports the result. */
    private void evaluate(int index) {
        Futures.whenDone(
                CompletableFuture.supplyAsync(
                        () -> Definition.runCheck(definition.checks().get(index)), workers),
                (problem, error) -> thread.execute(() -> {
                    if (problem != null && !stopped) {
                        report(index, problem.isEmpty(), problem.orElse(""));
                    }
                }));
    }

    private void report(int index, boolean passing, String output) {
        String path = heartbeatPath(index, passing);
        // A silent server gets at most one interval, so that the next one is reached within the TTL.
        Duration round = definition
                .checks()
                .get(index)
                .interval()
                .multipliedBy(agent.addresses().size());
        boolean hurry = agent.addresses().size() > 1 && round.compareTo(agent.timeout()) < 0;
        Calls calls = new Calls(hurry ? agent.withTimeout(round) : agent);
        Request put =
                output.isEmpty() ? Request.put(path, "") : Request.put(path, "").with("note", output);
        cancelHeartbeats(heartbeatPath(index, !passing));
        CompletableFuture<AgentResponse> call = calls.begin(put, RetryPolicy.ALWAYS);
        pendingHeartbeats.keySet().removeIf(CompletableFuture::isDone);
        pendingHeartbeats.put(call, path);
        Futures.whenDone(call, (response, failure) -> {
            if (response != null && response.status() == 404) {
                register();
            }
        });
    }

    private String heartbeatPath(int index, boolean passing) {
        return "/v1/agent/check/" + (passing ? "pass" : "fail") + "/" + Request.encode(definition.checkId(index));
    }

    private void cancelHeartbeats(String outdatedPath) {
        pendingHeartbeats.forEach((call, path) -> {
            if (path.equals(outdatedPath)) {
                call.cancel(true);
            }
        });
    }

    @Override
    public void onResponse(AgentResponse response) {
        if (response.status() == 404) {
            register();
        }
    }

    @Override
    public void onWarning(PraetorException problem) {
        LOG.log(System.Logger.Level.WARNING, problem.getMessage());
    }

    @Override
    public void onEnd(PraetorException reason) {
        // The client was closed, or the agent does not support this query. Heartbeats still detect a lost registration.
    }

    /** Stops maintaining the registration, but leaves it in place. */
    void stop() {
        stopped = true;
        attempt.cancel(true);
        pendingHeartbeats.forEach((call, path) -> call.cancel(true));
        agent.exchanges().token().removeListener(tokenChanged);
        loop.stop();
    }

    /** Deregisters the service, giving up after {@code limit}. */
    CompletableFuture<AgentResponse> deregister(Duration limit) {
        stop();
        return new Calls(agent.withTimeout(limit)).begin(Request.put(path("deregister/"), ""), RetryPolicy.ALWAYS);
    }
}
