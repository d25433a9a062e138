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
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Keeps a service registered with one agent. A blocking query returns as soon as the agent loses the service, which
 * triggers a new registration. Confined to the client thread.
 */
final class AgentRegistration implements WatchLoopListener {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    /** Kept short because the agent is local and other services are waiting to discover this instance. */
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

    /**
     * The retry delay after a rejection or a failed deregistration. Permissions can change, and agents can come back.
     */
    private static final Duration SLOW_RETRY_DELAY = Duration.ofSeconds(20);

    private final ClientThread thread;
    private final ExecutorService workers;
    private final Agents agent;
    private final Definition definition;
    private final WatchLoop loop;
    /** Completes when the first registration succeeds or is rejected. */
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();

    /** The agent syncs a service with the token that registered it, so a new token needs a new registration. */
    private final Runnable tokenChanged = this::registerWithNewToken;

    private boolean again;
    private boolean registering;
    private boolean following;
    private boolean left;

    /**
     * @param again whether the service was previously registered with another agent
     */
    AgentRegistration(Cluster cluster, Address address, Definition definition, boolean again) {
        Agents all = cluster.agents();
        this.thread = all.thread();
        this.workers = cluster.workers();
        this.agent = all.only(address);
        this.definition = definition;
        this.again = again;
        WatchQuery request = new WatchQuery(path(""), WatchQuery.Mark.HASH);
        this.loop = new WatchLoop(agent, request, new Backoff(MAX_BACKOFF, new Random()), (requested, response) -> {});
        loop.add(this);
    }

    private String path(String action) {
        return "/v1/agent/service/" + action + Request.encoded(definition.id());
    }

    CompletableFuture<Boolean> first() {
        return first;
    }

    /** Returns how long the agent has been unreachable. */
    Duration silence() {
        return agent.contact().silence();
    }

    private void registerWithNewToken() {
        thread.execute(this::register);
    }

    /** Registers the service, retrying until it succeeds. */
    void register() {
        if (registering || left) {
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

    private void send(List<Boolean> results) {
        if (left) {
            return;
        }
        // Only the checks of an earlier process need replacing. Doing it later would end maintenance mode.
        Request put = Request.put(
                "/v1/agent/service/register" + (following ? "" : "?replace-existing-checks=true"),
                definition.json(results, again));
        Futures.whenDone(new Calls(agent).begin(put, RetryPolicy.ONCE), (response, failure) -> {
            registering = false;
            if (failure instanceof RefusedException permanent) {
                rejected(permanent);
            } else if (failure != null) {
                tryAgain(Failures.unwrapped(failure), MAX_BACKOFF);
            } else if (response.status() == 200 && response.text().isEmpty()) {
                registered();
            } else {
                rejected(response.refused(put));
            }
        });
    }

    private void rejected(RefusedException reason) {
        LOG.log(System.Logger.Level.WARNING, reason.getMessage());
        first.completeExceptionally(reason);
        tryAgain(reason, SLOW_RETRY_DELAY);
    }

    private void tryAgain(Throwable failure, Duration pause) {
        if (!(failure instanceof EndedException)) {
            thread.after(pause, this::register);
        }
    }

    private void registered() {
        loop.forget();
        if (!following && !left) {
            following = true;
            agent.exchanges().token().addListener(tokenChanged);
            loop.ask();
            for (int number = 0; number < definition.checks().size(); number++) {
                scheduleHeartbeat(number);
            }
        }
        again = true;
        first.complete(true);
    }

    private void scheduleHeartbeat(int number) {
        if (definition.checks().get(number).healthy().isPresent()) {
            thread.after(definition.checks().get(number).interval(), () -> heartbeat(number));
        }
    }

    /** Evaluates a heartbeat check and reports the result. */
    private void heartbeat(int number) {
        if (left) {
            return;
        }
        scheduleHeartbeat(number);
        Futures.whenDone(
                CompletableFuture.supplyAsync(
                        () -> Definition.runCheck(definition.checks().get(number)), workers),
                (good, error) -> thread.execute(() -> {
                    if (good != null) {
                        report(number, good);
                    }
                }));
    }

    private void report(int number, boolean good) {
        String path = "/v1/agent/check/" + (good ? "pass" : "fail") + "/" + Request.encoded(definition.checkId(number));
        Futures.whenDone(new Calls(agent).begin(Request.put(path, ""), RetryPolicy.ALWAYS), (response, failure) -> {
            if (response != null && response.status() == 404) {
                register();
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
    public void warned(PraetorException problem) {
        LOG.log(System.Logger.Level.WARNING, problem.getMessage());
    }

    @Override
    public void ended(PraetorException reason) {
        // The client was closed, or the agent does not support this query. Heartbeats still detect a lost registration.
    }

    /** Deregisters the service, giving up after {@code limit}. */
    CompletableFuture<AgentResponse> leave(Duration limit) {
        left = true;
        agent.exchanges().token().removeListener(tokenChanged);
        loop.stop();
        Agents hurried = new Agents(thread, agent.exchanges(), agent.addresses(), agent.contact(), limit);
        return new Calls(hurried).begin(Request.put(path("deregister/"), ""), RetryPolicy.ALWAYS);
    }

    /** Deregisters the service from an unreachable agent once it is back. */
    void leaveLater() {
        Futures.whenDone(leave(agent.limit()), (response, failure) -> {
            if (failure != null && !(Failures.unwrapped(failure) instanceof EndedException)) {
                thread.after(SLOW_RETRY_DELAY, this::leaveLater);
            }
        });
    }
}
