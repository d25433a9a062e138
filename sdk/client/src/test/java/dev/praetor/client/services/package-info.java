/** Tests for registration, discovery and load balancing. */
package dev.praetor.client.services;
