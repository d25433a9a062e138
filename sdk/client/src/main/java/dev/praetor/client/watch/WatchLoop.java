package dev.praetor.client.watch;

import dev.praetor.client.EndedException;
import dev.praetor.client.PraetorException;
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
import java.util.List;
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

    private final Agents agents;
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
    private boolean warned;
    private Future<AgentResponse> pending = new CompletableFuture<>();
    private ClientThread.Timer next = () -> {};

    /**
     * Creates an idle loop.
     *
     * @param kept receives each changed response
     */
    public WatchLoop(Agents agents, WatchQuery question, Backoff pace, BiConsumer<WatchQuery, AgentResponse> kept) {
        this.agents = agents;
        this.thread = agents.thread();
        this.addresses = agents.addresses();
        this.question = question;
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

    /** Adds a listener and sends it the current result, if there is one. */
    public void add(WatchLoopListener follower) {
        followers.add(follower);
        if (end != null) {
            follower.ended(end);
        } else if (latest != null) {
            follower.answered(latest);
        }
    }

    /** Removes a listener and returns whether any remain. */
    boolean remove(WatchLoopListener follower) {
        followers.remove(follower);
        return !followers.isEmpty();
    }

    /** Publishes a response cached by an earlier process, unless an agent has already responded. */
    void recall(AgentResponse earlier) {
        if (latest == null) {
            latest = earlier;
            notifyFollowers(follower -> follower.answered(earlier));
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
            send(question.after(mark), BLOCKING_TIMEOUT);
        }
    }

    private void send(Request request, Duration limit) {
        CompletableFuture<AgentResponse> sent = agents.exchanges().send(addresses.get(address), request, limit);
        pending = sent;
        Futures.whenDone(sent, (answer, failure) -> {
            if (sent.isCancelled()) {
                return;
            }
            if (failure != null) {
                failed(Failures.unwrapped(failure));
            } else if (answer.status() == 403) {
                warn(answer.refused(request));
                failed(new IOException("permission denied"));
            } else if (answer.status() >= 500 || answer.status() == 429) {
                failed(new ServerFailure(answer));
            } else if (answer.status() != 200 && answer.status() != 404) {
                end(answer.refused(request));
            } else if (isForeign(answer)) {
                warn(answer.status() == 404 ? answer.refused(request) : answer.unreadable());
                failed(new IOException("not an agent"));
            } else if (hasNoLeader(answer)) {
                failed(new IOException("no cluster leader"));
            } else {
                answered(answer);
            }
        });
    }

    /** A proxy's own page must neither empty a list nor replace the last known data. */
    private boolean isForeign(AgentResponse answer) {
        return question.mark() == WatchQuery.Mark.INDEX
                && !answer.hasQueryHeaders()
                && (answer.status() == 404 || !(answer.json() instanceof List));
    }

    /** A leaderless response must not empty a list. Streaming responses never report a leader, so they are exempt. */
    private static boolean hasNoLeader(AgentResponse answer) {
        return answer.header("x-consul-knownleader").equals("false")
                && !answer.header("x-consul-query-backend").equals("streaming");
    }

    private void answered(AgentResponse answer) {
        contact.found();
        agents.contact().found();
        addresses.answered(address);
        pace.reset();
        warned = false;
        mark = question.markOf(answer);
        next = thread.after(allowance.take(thread.nanoTime()), this::ask);
        if (!answer.saysTheSame(latest)) {
            latest = answer;
            kept.accept(question, answer);
            notifyFollowers(follower -> follower.answered(answer));
        }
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
        boolean busy = failure instanceof ServerFailure answered && answered.isBusy();
        if (busy) {
            warn(new UnreachableException(addresses.get(address) + ": " + Failures.words(failure)));
        }
        address++;
        next = thread.after(pace.afterFailure(busy), this::ask);
    }

    /** Warns only once until the next successful response. */
    private void warn(PraetorException problem) {
        if (!warned) {
            warned = true;
            notifyFollowers(follower -> follower.warned(problem));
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
