package dev.praetor.interop.xds;

import dev.praetor.interop.agent.ExternalProgram;

/** Finds Envoy through {@code ENVOY_BINARY} or on the {@code PATH}. */
public final class EnvoyBinary {
    private EnvoyBinary() {}

    public static String path() {
        String configured = System.getenv("ENVOY_BINARY");
        if (configured != null && !configured.isEmpty()) {
            return configured;
        }
        ExternalProgram.require("envoy");
        return "envoy";
    }
}
