package dev.praetor.check;

import java.io.IOException;
import java.util.Map;

/**
 * The address of the Docker engine.
 *
 * @param unix whether the address is a socket path instead of a host and port
 */
record DockerHost(boolean unix, String address) {

    private static final String DEFAULT = "unix:///var/run/docker.sock";

    /**
     * Returns the address in {@code DOCKER_HOST}, or Docker's default.
     *
     * @throws IOException with Consul's message, if the variable is invalid
     */
    static DockerHost of(Map<String, String> environment) throws IOException {
        String configured = environment.getOrDefault("DOCKER_HOST", "");
        String host = configured.isEmpty() ? DEFAULT : configured;
        int colon = host.indexOf("://");
        if (colon < 0) {
            throw new IOException("unable to parse docker host `" + host + "`");
        }
        String scheme = host.substring(0, colon);
        String address = host.substring(colon + 3);
        if (scheme.equals("unix")) {
            return new DockerHost(true, address);
        }
        if (scheme.equals("tcp") || scheme.equals("http")) {
            int slash = address.indexOf('/');
            return new DockerHost(false, slash < 0 ? address : address.substring(0, slash));
        }
        throw new IOException("unable to parse docker host `" + host + "`: use unix:// or tcp://");
    }
}
