package dev.praetor.server.ca.provider;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Validity;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CAConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Holds the CA's keys for one configuration. It never writes to Raft; the caller stores a {@link Signer}'s state
 * together with its root. No method blocks.
 */
public interface CaProvider {

    CommonSettings settings();

    /** Loads or creates the root of the primary datacenter. Renews any intermediate that is due. */
    Reply<Signer> openRoot();

    /** Returns whether {@link #openRoot} also renews the root before it expires. */
    default boolean renewsRoot() {
        return false;
    }

    /** Loads the intermediate of a secondary datacenter, if the provider has one. */
    Reply<Optional<Signer>> openIntermediate(String rootPem);

    /**
     * Creates a new intermediate for a secondary datacenter.
     *
     * @param primary has the primary datacenter sign a PEM-encoded request
     */
    Reply<Signer> newIntermediate(String rootPem, Function<String, Reply<Certificate>> primary);

    /** Releases external resources that the configuration that has replaced this one does not use. */
    default void retire(CAConfiguration successor) {}

    /** Stops background work. */
    default void close() {}

    /** Returns whether an intermediate has passed half of its lifetime, or is not valid yet. */
    static boolean isDueForRenewal(Certificate intermediate, Instant now) {
        Duration lifetime = Duration.between(intermediate.notBefore(), intermediate.notAfter());
        return !now.isBefore(intermediate.notBefore().plus(lifetime.dividedBy(2)))
                || Validity.isPostdated(intermediate.notBefore(), now);
    }
}
