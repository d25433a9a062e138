package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.tls.CertificateExpiryMonitor;
import dev.praetor.base.tls.TlsException;

/** Reloads the agent's certificates and monitors their expiry. */
final class TlsModule {

    private TlsModule() {}

    static CertificateExpiryMonitor install(AgentContext agent) {
        var expiry = new CertificateExpiryMonitor(
                agent.tls::expiries,
                CertificateExpiryMonitor.thresholds(agent.config),
                agent.clock,
                agent.timers,
                agent.metrics);
        agent.lifecycle.onStart(Start.PREPARE, expiry::begin);
        agent.lifecycle.onValidatedReload(changed -> {
            Runnable switchCertificates;
            try {
                switchCertificates = agent.tls.prepareReload(changed);
            } catch (TlsException e) {
                throw new StartException("Failed reloading tls configuration: " + e.getMessage());
            }
            return () -> {
                switchCertificates.run();
                expiry.warn();
            };
        });
        return expiry;
    }

    static AgentTls load(RuntimeConfig config) throws StartException {
        try {
            return AgentTls.load(config);
        } catch (TlsException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
    }
}
