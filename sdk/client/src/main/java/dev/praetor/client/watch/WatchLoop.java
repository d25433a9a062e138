package dev.praetor.client.watch;

import dev.praetor.client.EndedException;
import dev.praetor.client.PraetorException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Failures;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.Reachability;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.ServerFailure;
import dev.praetor.client.time.ClientThread;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a blocking query for as long as it has listeners. It survives agent failures and ends only if the query is
 * invalid. Confined to the client thread.
 */
public final class WatchLoop {

    /** The agent adds up to a sixteenth of the wait time as jitter. The rest allows for network delay. */
    private static final Duration BLOCKING_TIMEOUT =
            WatchQuery.WAIT.plus(WatchQuery.WAIT.dividedBy(16)).plusSeconds(10);

    /** Granting a permission does not wake a blocking query, so queries are short while one is missing. */
    private static final Duration DENIED_WAIT = Duration.ofSeconds(5);

    private final Agents agents;
    private final PermissionCheck permissions;
    private final ClientThread thread;
    private final Addresses addresses;
    private final WatchQuery question;
    private final Reachability contact;
    private final QueryRateLimiter allowance;
    private final Backoff pace;
    private final BiConsumer<WatchQuery, AgentResponse> kept;
    private final List<WatchLoopListener> followers = new ArrayList<>();

    private int address;
    private String mark = "";
    private @Nullable AgentResponse latest;
    private @Nullable PraetorException end;
    private @Nullable PraetorException problem;
    private int permanentFailures;
    private volatile String lastFailure = "no response";

    /** The listeners that have not received {@link #latest}, because they are new or a permission is missing. */
    private final Set<WatchLoopListener> behind = new HashSet<>();

    private Future<?> pending = new CompletableFuture<>();
    private ClientThread.Timer next = () -> {};

    /**
     * Creates an idle loop.
     *
     * @param kept receives each changed response
     */
    public WatchLoop(Agents agents, WatchQuery request, Backoff pace, BiConsumer<WatchQuery, AgentResponse> kept) {
        this.agents = agents;
        this.permissions = new PermissionCheck(agents);
        this.thread = agents.thread();
        this.addresses = agents.addresses();
        this.question = request;
        this.contact = new Reachability(thread);
        this.allowance = new QueryRateLimiter(thread.nanoTime());
        this.pace = pace;
        this.kept = kept;
        this.address = addresses.latest();
    }

    /** Returns how long this query has been failing, or zero if it is not. Thread-safe. */
    public Duration silence() {
        return contact.silence();
    }

    /** Describes the most recent failure. Thread-safe. */
    String lastFailure() {
        return lastFailure;
    }

    /** Adds a listener and sends it the current result, if there is one. */
    public void add(WatchLoopListener follower) {
        followers.add(follower);
        if (end != null) {
            follower.ended(end);
        } else if (latest != null && required(follower, latest).isEmpty()) {
            follower.onResponse(latest);
        } else if (latest != null) {
            behind.add(follower);
            stop();
            mark = "";
            next = thread.after(Duration.ZERO, this::ask);
        } else if (problem != null) {
            follower.warned(problem);
        }
    }

    /** Removes a listener and returns whether any remain. */
    boolean remove(WatchLoopListener follower) {
        followers.remove(follower);
        behind.remove(follower);
        return !followers.isEmpty();
    }

    /** Publishes a response cached by an earlier process, unless an agent has already responded. */
    void recall(AgentResponse earlier) {
        if (latest == null) {
            latest = earlier;
            notifyFollowers(follower -> follower.onResponse(earlier));
        }
    }

    /** Treats the next response as a change, regardless of its content. */
    public void forget() {
        latest = null;
    }

    /** Sends the query and keeps repeating it until {@link #stop}. */
    public void ask() {
        if (mark.isEmpty()) {
            send(question.plain(), agents.limit());
        } else {
            send(question.after(mark, behind.isEmpty() ? WatchQuery.WAIT : DENIED_WAIT), BLOCKING_TIMEOUT);
        }
    }

    private void send(Request request, Duration limit) {
        send(request, limit, Set.of(), Set.of());
    }

    /**
     * Sends the query.
     *
     * @param checked the permissions that were checked just before this request
     * @param missing those of {@code checked} that the token lacks
     */
    private void send(Request request, Duration limit, Set<Permission> checked, Set<Permission> missing) {
        await(agents.exchanges().send(addresses.get(address), request, limit), response -> {
            if (ServerFailure.isTemporary(request, response)) {
                failed(new ServerFailure(response));
            } else if (response.status() == 403 || response.status() == 500) {
                // Permissions are granted and datacenters join, so the query may succeed later.
                warn(response.refused(request));
                failed(new IOException("status " + response.status()));
            } else if (response.status() != 200 && response.status() != 404) {
                end(response.refused(request));
            } else if (isForeign(response)) {
                warn(response.status() == 404 ? response.refused(request) : response.unreadable());
                failed(new IOException("not an agent"));
            } else if (hasNoLeader(response) && (!request.has("stale") || response.isEmpty())) {
                failed(new IOException("no cluster leader"));
            } else {
                verify(response, checked, missing);
            }
        });
    }

    /** Makes a future the pending step, which {@link #stop} cancels. */
    private <T> void await(CompletableFuture<T> step, Consumer<T> then) {
        pending = step;
        Futures.whenDone(step, (result, failure) -> {
            if (failure == null) {
                then.accept(result);
            } else if (!step.isCancelled()) {
                failed(Failures.unwrapped(failure));
            }
        });
    }

    /**
     * Checks the permissions that a filtered response depends on, then reads again. Without the second read, a
     * permission that was granted in between would vouch for a response that it did not apply to.
     */
    private void verify(AgentResponse response, Set<Permission> checked, Set<Permission> missing) {
        if (!response.hasSameContent(latest)) {
            behind.addAll(followers);
        }
        Set<Permission> required = new HashSet<>();
        behind.forEach(follower -> required.addAll(required(follower, response)));
        if (checked.containsAll(required)) {
            answered(response, missing);
        } else {
            await(
                    permissions.missing(question.plain(), required),
                    lacking -> send(question.plain(), agents.limit(), required, lacking));
        }
    }

    private Set<Permission> required(WatchLoopListener follower, AgentResponse response) {
        return permissions.mayBeFiltered(response) ? follower.required(response) : Set.of();
    }

    /** A proxy's own page must neither empty a list nor replace the last known data. */
    private boolean isForeign(AgentResponse response) {
        return question.mark() == WatchQuery.Mark.INDEX
                && !response.hasQueryHeaders()
                && (response.status() == 404 || !(response.json() instanceof List));
    }

    /** A leaderless response must not empty a list. Streaming responses never report a leader, so they are exempt. */
    private static boolean hasNoLeader(AgentResponse response) {
        return response.header("x-consul-knownleader").equals("false")
                && !response.header("x-consul-query-backend").equals("streaming");
    }

    private void answered(AgentResponse response, Set<Permission> missing) {
        contact.found();
        agents.contact().found();
        addresses.answered(address);
        pace.reset();
        if (problem != null) {
            notifyFollowers(WatchLoopListener::recovered);
        }
        problem = null;
        permanentFailures = 0;
        mark = question.markOf(response);
        next = thread.after(allowance.take(thread.nanoTime()), this::ask);
        boolean changed = !response.hasSameContent(latest) || !behind.isEmpty();
        latest = response;
        notifyFollowers(follower -> deliver(follower, response, missing));
        if (changed && behind.isEmpty()) {
            kept.accept(question, response);
            agents.exchanges().metrics().report(metrics -> metrics.watchUpdated(question.name()));
        }
    }

    private void deliver(WatchLoopListener follower, AgentResponse response, Set<Permission> missing) {
        if (!behind.contains(follower)) {
            return;
        }
        Set<Permission> lacking = new HashSet<>(missing);
        if (!lacking.isEmpty()) {
            lacking.retainAll(required(follower, response));
        }
        if (lacking.isEmpty()) {
            behind.remove(follower);
            follower.onResponse(response);
        } else {
            reportFailure();
            follower.warned(PermissionCheck.denied(lacking));
        }
    }

    private void reportFailure() {
        agents.exchanges().metrics().report(metrics -> metrics.watchFailed(question.name()));
    }

    /**
     * Retries with a non-blocking read, because a restarted agent may have a lower index, a higher one, or the same
     * index for different data.
     */
    private void failed(Throwable failure) {
        if (failure instanceof EndedException closed) {
            end(closed);
            return;
        }
        contact.lost();
        agents.contact().lost();
        mark = "";
        lastFailure = addresses.get(address) + ": " + Failures.words(failure);
        reportFailure();
        RefusedException permanent = Failures.permanent(addresses.get(address), failure);
        permanentFailures = permanent == null ? 0 : permanentFailures + 1;
        if (permanent != null && permanentFailures >= addresses.size()) {
            warn(permanent);
        }
        boolean busy = failure instanceof ServerFailure answered && answered.isBusy();
        if (busy) {
            warn(new UnreachableException(lastFailure));
        }
        address++;
        next = thread.after(pace.afterFailure(busy), this::ask);
    }

    /** Warns only once until the next successful response. */
    private void warn(PraetorException found) {
        if (problem == null) {
            problem = found;
            notifyFollowers(follower -> follower.warned(found));
        }
    }

    /** Stops the loop and gives the listeners the reason. */
    void end(PraetorException reason) {
        stop();
        end = reason;
        notifyFollowers(follower -> follower.ended(reason));
    }

    /** Iterates over a copy because listeners may remove themselves. */
    private void notifyFollowers(Consumer<WatchLoopListener> news) {
        List.copyOf(followers).forEach(news);
    }

    /** Stops the loop and closes the connection of the pending query. */
    public void stop() {
        next.cancel();
        pending.cancel(true);
    }
}
