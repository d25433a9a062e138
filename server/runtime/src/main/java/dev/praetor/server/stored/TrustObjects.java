package dev.praetor.server.stored;

import static dev.praetor.base.Lists.orEmpty;
import static dev.praetor.server.stored.Problems.subject;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.ca.provider.BuiltInProvider;
import dev.praetor.server.ca.provider.ConfigValues;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.ca.vault.VaultProvider;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.table.StateReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the mesh CA, and the certificates of cluster peers. Reads the host's files, but never contacts Vault. */
final class TrustObjects {
    private static final String CA = "the CA configuration";
    private static final String SET_CONFIG = "Change the CA with: consul connect ca set-config";
    private static final String FILES = "Put the Vault files on every Praetor server, and allow the directory of the"
            + " credentials with connect.ca_credential_dirs";

    private TrustObjects() {}

    static void ca(StateReader state, StoredObjects.@Nullable Host host, Problems problems) {
        CAConfiguration config = CaTables.config(state);
        if (config == null || (host != null && !host.connect().enabled())) {
            return;
        }
        CARoot root = CaTables.activeRoot(state);
        // Only the primary datacenter needs the root's key.
        boolean primary = host != null && host.isPrimary();
        try {
            switch (config.provider()) {
                case CAConfiguration.CONSUL ->
                    BuiltInProvider.checkStored(new ConfigValues(config.config()), state, primary && root != null);
                case CAConfiguration.VAULT -> vault(config, host, problems);
                default -> throw new RpcException(subject("unsupported provider", config.provider()));
            }
            if (root != null) {
                Certificate.parseAll(root.rootCert());
            }
        } catch (RpcException | PkiException invalid) {
            String reason = String.valueOf(invalid.getMessage());
            if (root == null) {
                problems.warn(CA, "it has never produced a root: " + reason, SET_CONFIG);
            } else {
                problems.block(CA, reason, SET_CONFIG);
            }
        }
    }

    private static void vault(CAConfiguration config, StoredObjects.@Nullable Host host, Problems problems) {
        ConfigValues values = new ConfigValues(config.config());
        if (host == null) {
            List<String> files = VaultProvider.checkWithoutHost(values);
            if (!files.isEmpty()) {
                problems.warn(CA, "it reads " + String.join(", ", files), FILES + "; -config-dir checks this");
            }
            return;
        }
        try {
            new CredentialPolicy(host.connect(), System.getenv()).checkBeforeUse(config);
        } catch (RpcException denied) {
            problems.block(CA, String.valueOf(denied.getMessage()), FILES);
            return;
        }
        try {
            VaultProvider.checkOnHost(values, host.isPrimary());
        } catch (IOException unreadable) {
            problems.block(CA, String.valueOf(unreadable.getMessage()), FILES);
        }
    }

    static void peering(Peering peering, Problems problems) {
        if (!peering.isLive() || !peering.dials()) {
            return;
        }
        byte[] roots = String.join("\n", orEmpty(peering.peerCaPems())).getBytes(StandardCharsets.UTF_8);
        if (CaCertificates.certificates(roots).isEmpty()) {
            problems.block(
                    subject("peering", peering.name()),
                    "it has no usable CA certificate, and Praetor dials peers only with TLS",
                    "Establish the peering again, with a token from a peer that serves gRPC over TLS");
        }
    }

    static void bundle(TrustBundle bundle, Problems problems) {
        try {
            bundle.roots().forEach(Certificate::parseAll);
        } catch (PkiException invalid) {
            problems.block(
                    subject("the trust bundle of peer", bundle.peerName()),
                    String.valueOf(invalid.getMessage()),
                    "Rotate the peer's CA");
        }
    }
}
