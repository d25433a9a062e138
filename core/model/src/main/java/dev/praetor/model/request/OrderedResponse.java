package dev.praetor.model.request;

/**
 * A response whose index is a Raft index of the requested datacenter. Once a client agent has returned it, the agent
 * serves nothing older from its own copies. {@code OrderedResponsesTest} requires every read to return such a response,
 * or to have a reason not to.
 */
public interface OrderedResponse {

    QueryMeta meta();
}
