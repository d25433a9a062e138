/** Tests for locks and sessions. */
package dev.praetor.client.locks;
