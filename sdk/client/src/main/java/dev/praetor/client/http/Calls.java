package dev.praetor.client.http;

import dev.praetor.client.EndedException;
import dev.praetor.client.PraetorException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.time.ClientThread;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * Makes one-off calls, trying each agent in turn until one responds or the timeout expires. This rides out an agent
 * restart. Thread-safe.
 *
 * <p>A call starts with the agent that responded last, unless that has failed since. The remaining time is split among
 * the agents, so an unresponsive agent cannot use all of it. But once a write that must not be repeated has been sent,
 * no other agent can help, so it gets all the remaining time.
 */
public final class Calls {

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    private final ClientThread thread;
    private final Exchanges exchanges;
    private final Addresses addresses;
    private final Reachability reachability;
    private final Duration timeout;

    /** Uses the call timeout of {@code agents}. */
    public Calls(Agents agents) {
        this.thread = agents.thread();
        this.exchanges = agents.exchanges();
        this.addresses = agents.addresses();
        this.reachability = agents.reachability();
        this.timeout = agents.timeout();
    }

    /** Returns the call timeout. */
    public Duration timeout() {
        return timeout;
    }

    /**
     * Sends a request and waits for a response. Temporary server errors and 429 count as no response.
     *
     * @throws PraetorException if there is no response or the thread is interrupted
     */
    public AgentResponse call(Request request, RetryPolicy retryPolicy) {
        return await(begin(request, retryPolicy));
    }

    /** Like {@link #call}, but throws unless the request succeeded or read something that does not exist. */
    public AgentResponse callExpectingSuccess(Request request, RetryPolicy retryPolicy) {
        return call(request, retryPolicy).requireSuccess(request);
    }

    /** Waits for one of this client's futures. An interrupt cancels the future and leaves the interrupt status set. */
    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException interrupted) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            throw new EndedException(
                    "The thread was interrupted while waiting for the cluster. A write may have been applied.");
        } catch (ExecutionException failed) {
            if (Failures.unwrap(failed) instanceof PraetorException clientException) {
                // The exception was created on the client thread; point its stack trace at the caller.
                clientException.fillInStackTrace();
                throw clientException;
            }
            throw new IllegalStateException(failed);
        }
    }

    /** Sends a request asynchronously. Cancelling the future aborts it. */
    public CompletableFuture<AgentResponse> begin(Request request, RetryPolicy retryPolicy) {
        return begin(new Call(request, retryPolicy, false));
    }

    /** Like {@link #call}, but returns a response with any status instead of retrying, except a denial in an outage. */
    public AgentResponse callRaw(Request request, RetryPolicy retryPolicy) {
        return await(begin(new Call(request, retryPolicy, true)));
    }

    private CompletableFuture<AgentResponse> begin(Call call) {
        exchanges.failOnClose(call.result);
        thread.execute(call::attempt);
        return call.result;
    }

    /** Confined to the client thread. */
    private final class Call {

        final CompletableFuture<AgentResponse> result = new CompletableFuture<>();
        private final Request request;
        private final RetryPolicy retryPolicy;
        private final long startedAt = thread.nanoTime();
        private final int firstIndex = addresses.latest();
        private final Map<Address, String> failures = new LinkedHashMap<>();
        private final Set<Address> misconfigured = new HashSet<>();
        private final boolean raw;
        private boolean responded;
        private int attempts;

        Call(Request request, RetryPolicy retryPolicy, boolean raw) {
            this.raw = raw;
            this.request = request;
            this.retryPolicy = retryPolicy;
        }

        void attempt() {
            if (result.isDone()) {
                return;
            }
            if (attempts > 0 && remainingTime().compareTo(Duration.ZERO) <= 0) {
                result.completeExceptionally(unreachable());
                return;
            }
            int index = firstIndex + attempts;
            int remainingInRound = addresses.size() - attempts % addresses.size();
            attempts++;
            SendGate gate = new SendGate();
            CompletableFuture<AgentResponse> sent =
                    send(addresses.get(index), remainingTime().dividedBy(remainingInRound), gate);
            Futures.whenDone(result, (response, failure) -> sent.cancel(true));
            Futures.whenDone(sent, (response, failure) -> {
                if (failure != null) {
                    failed(index, Failures.unwrap(failure), gate.tryClose());
                } else {
                    received(index, response);
                }
            });
        }

        private CompletableFuture<AgentResponse> send(Address address, Duration share, SendGate gate) {
            if (retryPolicy == RetryPolicy.ALWAYS) {
                return exchanges.send(address, request, share, gate);
            }
            CompletableFuture<AgentResponse> sent = exchanges.send(address, request, remainingTime(), gate);
            ClientThread.Timer connecting = thread.after(share, () -> {
                if (gate.tryClose()) {
                    sent.completeExceptionally(Failures.timeout(share));
                }
            });
            Futures.whenDone(sent, (response, failure) -> connecting.cancel());
            return sent;
        }

        private void received(int index, AgentResponse response) {
            if (!ServerFailure.isTemporary(request, response)) {
                addresses.recordResponse(index);
            } else if (raw && !response.isAclOutage()) {
                addresses.recordFailure(index);
            } else {
                responded = true;
                ServerFailure failure = new ServerFailure(response);
                failed(index, failure, failure.hadNoEffect());
                return;
            }
            reachability.recordSuccess();
            result.complete(response);
        }

        private Duration remainingTime() {
            Duration remaining = timeout.minus(thread.since(startedAt));
            return remaining.isNegative() ? Duration.ZERO : remaining;
        }

        private void failed(int index, Throwable failure, boolean hadNoEffect) {
            if (failure instanceof EndedException || result.isDone()) {
                result.completeExceptionally(failure);
                return;
            }
            reachability.recordFailure();
            addresses.recordFailure(index);
            Address address = addresses.get(index);
            RefusedException permanent = Failures.permanent(address, failure);
            if (permanent != null && misconfigured.add(address) && misconfigured.size() == addresses.size()) {
                result.completeExceptionally(permanent);
                return;
            }
            // The last attempt gets only the remaining time, so its timeout must not hide an earlier cause.
            if (!(failure instanceof HttpTimeoutException) || !failures.containsKey(address)) {
                failures.put(address, Failures.describe(failure));
            }
            if (retryPolicy == RetryPolicy.NEVER && !hadNoEffect && permanent == null) {
                result.completeExceptionally(new UncertainException(
                        request + " may have been applied: " + failures() + ". Read the key before retrying."));
                return;
            }
            boolean endOfRound = attempts % addresses.size() == 0;
            if (remainingTime().compareTo(endOfRound ? RETRY_DELAY : Duration.ZERO) <= 0) {
                result.completeExceptionally(unreachable());
            } else if (endOfRound) {
                thread.after(RETRY_DELAY, this::attempt);
            } else {
                attempt();
            }
        }

        private UnreachableException unreachable() {
            return new UnreachableException(
                    responded
                            ? "The cluster is unavailable (" + failures() + "). Retry later."
                            : "No agent responded (" + failures() + "). Start an agent, or set CONSUL_HTTP_ADDR.");
        }

        private String failures() {
            return failures.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue())
                    .collect(Collectors.joining("; "));
        }
    }
}
