package dev.praetor.envoy.common;

import dev.praetor.envoy.type.Message;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Builds the messages that tell Envoy where to get a resource. */
public final class ConfigSources {

    private static final Message ADS = Message.of("ads", Message.EMPTY).with("resource_api_version", "V3");

    private ConfigSources() {}

    /**
     * Refers to the proxy's ADS stream.
     *
     * @param fetchTimeout how long Envoy waits for the first response; null for Envoy's default
     */
    public static Message ads(@Nullable Duration fetchTimeout) {
        return ADS.with("initial_fetch_timeout", fetchTimeout);
    }
}
