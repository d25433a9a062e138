/** Tests for keys and transactions against a scripted agent. */
package dev.praetor.client.keys;
