/** Tests for watches and their loops. */
package dev.praetor.client.watch;
