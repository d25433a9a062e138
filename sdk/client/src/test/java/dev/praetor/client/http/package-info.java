/** Tests for the HTTP layer, including servers that misbehave, stall or disconnect. */
package dev.praetor.client.http;
