/** Tests for configuration bindings. */
package dev.praetor.client.configuration;
