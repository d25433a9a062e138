package dev.praetor.agent.local;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The token with which the agent acts for a service or check. The agent's own tokens can be rotated, so a registration
 * without a token looks them up for each call (semantics.md 6.5).
 *
 * <p>A stored token may be a former default token too: Consul always stores it, and Praetor stores a
 * {@linkplain AgentTokens#transientDefault transient} one. So an API registration whose token is denied also
 * tries the current default token. That grants nothing new, because any caller can register with the default token.
 *
 * @param own the stored token, or an empty string
 * @param ofAgent the agent's current token for registrations of this origin
 */
public record RegistrationToken(String own, Origin origin, Supplier<String> ofAgent) {

    public static RegistrationToken of(String own, Origin origin, AgentTokens tokens) {
        return new RegistrationToken(
                own, origin, origin == Origin.CONFIG ? tokens::ofRegistrations : tokens::ofRequests);
    }

    public String current() {
        return own.isEmpty() ? ofAgent.get() : own;
    }

    /**
     * Makes a call with this token. If the token is denied and the agent has a successor, repeats the call with
     * that one. This also keeps a blocking query from failing when the agent's token is rotated while it waits.
     */
    public <T> Reply<T> call(Function<String, Reply<T>> call) {
        String first = current();
        return call.apply(first).otherwise(cause -> {
            String successor = own.isEmpty() || origin == Origin.API ? ofAgent.get() : "";
            if (!ErrorCode.of(cause).isDenial() || successor.isEmpty() || successor.equals(first)) {
                return Reply.failed(cause);
            }
            // If both are denied, the first denial is the error to report.
            return call.apply(successor)
                    .otherwise(second -> Reply.failed(ErrorCode.of(second).isDenial() ? cause : second));
        });
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "RegistrationToken[" + origin + "]";
    }
}
