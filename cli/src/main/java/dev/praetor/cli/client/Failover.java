package dev.praetor.cli.client;

import dev.praetor.base.time.SleepingTimers;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.Outage;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends a request to each of a client's addresses in turn, starting with the one that responded last. Thread-safe.
 *
 * <p>As in the Java client, a read moves on after any failure, and a write only if it certainly had no effect. Being
 * idempotent is not enough: the first copy can wait in a frozen agent's socket, and be applied after a later write.
 */
final class Failover {

    /** The paths of the writes that change the agent itself. Another agent is no substitute for those. */
    private static final List<String> ON_AGENT =
            List.of("/v1/agent/", "/v1/praetor/restart", "/v1/praetor/recover", "/v1/praetor/settings/adopt");

    private static final List<String> ON_CLUSTER = List.of("/v1/agent/force-leave/", "/v1/agent/connect/authorize");

    /** One attempt to send a request. */
    static final class Attempt {
        final Address address;
        final boolean hasAlternative;

        /** Whether the request may have reached the agent. */
        boolean sent;

        /** Whether the request's source or the response's sink was used, which cannot be undone. */
        boolean consumed;

        Attempt(Address address, boolean hasAlternative) {
            this.address = address;
            this.hasAlternative = hasAlternative;
        }
    }

    interface Sender {
        AgentResponse send(Attempt attempt) throws ClientException;
    }

    /** Starts its thread only in a command with several addresses. */
    static final class Limits {
        static final Timers TIMERS = new SleepingTimers("failover");

        private Limits() {}
    }

    private final List<Address> addresses;
    private volatile int preferred;

    Failover(List<Address> addresses) {
        this.addresses = addresses;
    }

    void requireOneAgent() throws ClientException {
        if (addresses.size() > 1) {
            throw new ClientException("this request applies to one agent, but " + addresses.size()
                    + " addresses were given. Nothing was changed. Select the agent with -http-addr");
        }
    }

    AgentResponse send(String method, Target target, Sender sender) throws ClientException {
        if (addresses.size() == 1) {
            return sender.send(new Attempt(addresses.getFirst(), false));
        }
        boolean read = method.equals("GET");
        String path = target.toString();
        if (!read
                && ON_AGENT.stream().anyMatch(path::startsWith)
                && ON_CLUSTER.stream().noneMatch(path::startsWith)) {
            requireOneAgent();
        }
        List<String> failures = new ArrayList<>();
        for (int index = preferred; ; index = (index + 1) % addresses.size()) {
            Attempt attempt = new Attempt(addresses.get(index), failures.size() + 1 < addresses.size());
            try {
                AgentResponse response = sender.send(attempt);
                boolean rejected = hadNoEffect(response);
                boolean failed = rejected || (response.status() >= 500 && response.status() != 501);
                preferred = failed ? (index + 1) % addresses.size() : index;
                if (!failed || !attempt.hasAlternative || attempt.consumed || !(read || rejected)) {
                    return response;
                }
                failures.add(attempt.address.url().origin() + ": " + new ClientException(response).getMessage());
            } catch (ClientException failure) {
                preferred = (index + 1) % addresses.size();
                failures.add(failure.getMessage());
                if (attempt.sent && !read) {
                    throw new ClientException(
                            failure.getMessage() + ". The write may have been applied, so it was not sent again");
                }
                if (!attempt.hasAlternative
                        || attempt.consumed
                        || Thread.currentThread().isInterrupted()) {
                    throw new ClientException(String.join("\n", failures));
                }
            }
        }
    }

    private static boolean hadNoEffect(AgentResponse response) {
        return response.status() == 429
                || (response.status() >= 400
                        && (response.errorCode() == ErrorCode.NO_LEADER
                                || response.errorCode() == ErrorCode.TOKEN_UNVERIFIED
                                || Outage.foundNoServer(response.text())));
    }
}
