package dev.praetor.model.settings;

import dev.praetor.model.request.ServerClaim;
import dev.praetor.model.wire.GoStruct;

/**
 * Tells the leader about a server's files.
 *
 * @param secret a random value, without which a caller could use the confirmation to test guesses of a credential
 */
@GoStruct("SettingsOffer")
public record SettingsOffer(SettingsFile file, String secret) implements ServerClaim {

    @Override
    public String sender() {
        return file.server();
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "SettingsOffer[file=" + file + "]";
    }
}
