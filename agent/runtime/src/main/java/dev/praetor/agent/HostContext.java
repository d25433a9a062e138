package dev.praetor.agent;

import dev.praetor.agent.cluster.ClusterEnvironment;
import dev.praetor.agent.cluster.Network;
import dev.praetor.agent.http.handler.agent.Reload;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.time.Time;
import dev.praetor.consensus.FatalErrorHandler;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The hooks and resources that the host process provides to an agent.
 *
 * @param ready called once, when the agent is running and has joined the configured members; must not block
 * @param left starts the shutdown after a leave or restart request, without waiting for it
 * @param reload reloads the configuration
 * @param fatal terminates the process
 * @param logs the source of log lines for {@code /v1/agent/monitor}
 * @param time the agent's clock and timers; the timers are closed with the agent
 * @param blocking runs blocking tasks; closed with the agent
 * @param environment connects the agent to other agents
 */
public record HostContext(
        Runnable ready,
        Runnable left,
        Reload.Action reload,
        FatalErrorHandler fatal,
        LogSystem logs,
        Time time,
        ExecutorService blocking,
        ClusterEnvironment environment) {

    /** Returns a context that uses the real clock and network. */
    public static HostContext system(
            Runnable ready, Runnable left, Reload.Action reload, FatalErrorHandler fatal, LogSystem logs) {
        return new HostContext(
                ready,
                left,
                reload,
                fatal,
                logs,
                Time.system(),
                Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("blocking-", 0).factory()),
                Network.INSTANCE);
    }
}
