/** Tests for the client's lifecycle. */
package dev.praetor.client.core;
