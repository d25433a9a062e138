package dev.praetor.client.watch;

import dev.praetor.client.EndedException;
import dev.praetor.client.PraetorException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Answer;
import dev.praetor.client.http.Contact;
import dev.praetor.client.http.Failures;
import dev.praetor.client.http.Futures;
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
 * Asks one question for as long as anybody wants to know. It outlives whatever happens to agents: only a question that
 * is wrong ends it. Owned by the client's thread.
 */
public final class Loop {

    /** An agent adds a sixteenth to the time that it waits; the rest is for the way. */
    private static final Duration LIMIT_OF_WAIT =
            Question.WAIT.plus(Question.WAIT.dividedBy(16)).plusSeconds(10);

    private final Agents agents;
    private final ClientThread thread;
    private final Addresses addresses;
    private final Question question;
    private final Contact contact;
    private final Allowance allowance;
    private final Pace pace;
    private final BiConsumer<Question, Answer> kept;
    private final List<Follower> followers = new ArrayList<>();

    private int address;
    private String mark = "";
    private @Nullable Answer latest;
    private @Nullable PraetorException end;
    private boolean warned;
    private Future<Answer> asked = new CompletableFuture<>();
    private ClientThread.Timer next = () -> {};

    /**
     * Asks nothing yet.
     *
     * @param kept hears each new answer
     */
    public Loop(Agents agents, Question question, Pace pace, BiConsumer<Question, Answer> kept) {
        this.agents = agents;
        this.thread = agents.thread();
        this.addresses = agents.addresses();
        this.question = question;
        this.contact = new Contact(thread);
        this.allowance = new Allowance(thread.nanoTime());
        this.pace = pace;
        this.kept = kept;
        this.address = addresses.latest();
    }

    /** How long this question has had no answer; zero after one. May be called from anywhere. */
    public Duration silence() {
        return contact.silence();
    }

    /** Tells a follower what is known, and all that comes. */
    public void add(Follower follower) {
        followers.add(follower);
        if (end != null) {
            follower.ended(end);
        } else if (latest != null) {
            follower.answered(latest);
        }
    }

    /** Gives whether anybody is left. */
    boolean remove(Follower follower) {
        followers.remove(follower);
        return !followers.isEmpty();
    }

    /** Takes what was known before this process began, unless an agent has answered. */
    void recall(Answer earlier) {
        if (latest == null) {
            latest = earlier;
            tell(follower -> follower.answered(earlier));
        }
    }

    /** The next answer is news, whatever it says. */
    public void forget() {
        latest = null;
    }

    /** Asks, and goes on by itself until {@link #stop}. */
    public void ask() {
        if (mark.isEmpty()) {
            send(question.plain(), agents.limit());
        } else {
            send(question.after(mark), LIMIT_OF_WAIT);
        }
    }

    private void send(Request request, Duration limit) {
        CompletableFuture<Answer> sent = agents.exchanges().send(addresses.get(address), request, limit);
        asked = sent;
        Futures.whenDone(sent, (answer, failure) -> {
            if (sent.isCancelled()) {
                return;
            }
            if (failure != null) {
                failed(Failures.unwrapped(failure));
            } else if (answer.status() == 403) {
                warn(answer.refused(request));
                failed(new IOException("refused"));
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
    private boolean isForeign(Answer answer) {
        return question.mark() == Question.Mark.INDEX
                && !answer.hasQueryHeaders()
                && (answer.status() == 404 || !(answer.json() instanceof List));
    }

    /** Nobody's list is emptied because a cluster has no leader. Answers from a stream never name one. */
    private static boolean hasNoLeader(Answer answer) {
        return answer.header("x-consul-knownleader").equals("false")
                && !answer.header("x-consul-query-backend").equals("streaming");
    }

    private void answered(Answer answer) {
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
            tell(follower -> follower.answered(answer));
        }
    }

    /**
     * The next question is a plain read: an agent that was restarted may have a lower index, a higher one, or by chance
     * the same one for other data.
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

    /** Once, until an agent answers again. */
    private void warn(PraetorException problem) {
        if (!warned) {
            warned = true;
            tell(follower -> follower.warned(problem));
        }
    }

    /** Asks no more, and tells why. */
    void end(PraetorException reason) {
        stop();
        end = reason;
        tell(follower -> follower.ended(reason));
    }

    /** Followers may leave while they are told. */
    private void tell(Consumer<Follower> news) {
        List.copyOf(followers).forEach(news);
    }

    /** Asks no more, and closes the connection of what it asked. */
    public void stop() {
        next.cancel();
        asked.cancel(true);
    }
}
