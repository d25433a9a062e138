/** The CA provider that keeps its keys in Vault's PKI secrets engine. */
@NullMarked
package dev.praetor.server.ca.vault;

import org.jspecify.annotations.NullMarked;
