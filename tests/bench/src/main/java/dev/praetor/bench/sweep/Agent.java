package dev.praetor.bench.sweep;

import dev.praetor.bench.load.HttpsFiles;
import dev.praetor.bench.subject.AgentProcess;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/** An agent with ACLs, RPC TLS and gossip encryption, on the default ports of its own loopback address. Not thread-safe. */
final class Agent implements Closeable {

    static final int HTTP = 8500;
    static final int HTTPS = 8501;
    static final int GRPC = 8502;
    static final int DNS = 8600;

    private final String address;
    private final Path log;
    private final ProcessBuilder command;
    private Process process;

    /**
     * Starts the agent. It reads all configuration files in the directory {@code name}.
     *
     * @param certificates the files of the side, whose directory also holds the agent's
     */
    Agent(String executable, String name, String address, HttpsFiles certificates, Variables variables)
            throws IOException {
        this.address = address;
        Path directory = Files.createDirectories(certificates.directory().resolve(name));
        String gossipKey = Base64.getEncoder().encodeToString(new byte[32]);
        Files.writeString(directory.resolve("base.json"), variables.expand("""
            {"node_name": "%1$s-1", "bind_addr": "%2$s", "client_addr": "%2$s", "data_dir": "%3$s", "encrypt": "%4$s",
             "disable_update_check": true, "retry_interval": "1s", "ports": {"https": 8501, "grpc": 8502},
             "telemetry": {"prometheus_retention_time": "10m", "disable_hostname": true},
             "acl": {"enabled": true, "default_policy": "deny",
                     "tokens": {"agent": "${agent}", "dns": "${app}", "config_file_service_registration": "${app}"}},
             "tls": {"internal_rpc": {%5$s, "verify_outgoing": true}, "https": {%5$s}}}
            """.formatted(
                        name, address, directory.resolve("data"), gossipKey, certificates.serverFields())));
        log = directory.resolve("log");
        command = new ProcessBuilder(executable, "agent", "-config-dir", directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        process = command.start();
    }

    InetSocketAddress port(int number) {
        return new InetSocketAddress(address, number);
    }

    /** Stops the agent gracefully, and starts it again. */
    void restart() throws IOException {
        process.destroy();
        process.onExit().join();
        process = command.start();
    }

    long pid() {
        return process.pid();
    }

    void checkAlive() throws IOException {
        if (!process.isAlive()) {
            throw new IOException(
                    "an agent exited with status " + process.exitValue() + "\n" + AgentProcess.logTail(log));
        }
    }

    @Override
    public void close() {
        AgentProcess.kill(process);
    }
}
