/** Tests for PEM files. */
package dev.praetor.client.tls;
