/** A manual clock for tests. */
package dev.praetor.client.time;
