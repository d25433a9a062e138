package dev.praetor.bench.agents;

/**
 * What {@code praetor join} would have stored on an agent's machine.
 *
 * @param number the agent's position in the fleet, from 0
 * @param certificate the node's certificate followed by the CA's, as PEM
 * @param enrollment the enrollment ID in the certificate
 */
record Credentials(int number, String node, String certificate, String enrollment, String token) {}
