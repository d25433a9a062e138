package dev.praetor.client.services;

import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import java.util.function.Predicate;

/** Finds the agent that owns an instance or node. Only that agent can change it. */
final class AgentSearch {
    private AgentSearch() {}

    /**
     * Tries each of the client's agents, starting with the one that responded last.
     *
     * @param attempt returns whether the agent was the owner
     * @return whether any agent was
     * @throws UnreachableException if the owner may be among the agents that did not respond
     */
    static boolean tryEach(Agents agents, Predicate<Calls> attempt) {
        Addresses addresses = agents.addresses();
        int first = addresses.latest();
        UnreachableException unreachable = null;
        for (int i = 0; i < addresses.size(); i++) {
            try {
                if (attempt.test(new Calls(agents.withOnly(addresses.get(first + i))))) {
                    return true;
                }
            } catch (UnreachableException failure) {
                addresses.recordFailure(first + i);
                unreachable = failure;
            } catch (UncertainException failure) {
                addresses.recordFailure(first + i);
                throw failure;
            }
        }
        if (unreachable != null) {
            throw unreachable;
        }
        return false;
    }
}
