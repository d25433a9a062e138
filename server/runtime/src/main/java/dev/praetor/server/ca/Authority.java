package dev.praetor.server.ca;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CARoot;
import dev.praetor.server.ca.provider.CaProvider;
import dev.praetor.server.ca.provider.Signer;

/**
 * A committed state of the CA, ready to sign.
 *
 * @param root the active root, whose intermediates include the signer's certificate
 */
record Authority(CAConfiguration config, CaProvider provider, Signer signer, CARoot root) {}
