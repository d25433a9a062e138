/** Tests for JSON parsing and adapters. */
package dev.praetor.client.json;
