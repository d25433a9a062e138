/** Tests for the public API. */
package dev.praetor.client;
