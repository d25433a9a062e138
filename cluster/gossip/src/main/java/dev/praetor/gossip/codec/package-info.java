/**
 * The wire format of memberlist packets and streams (wire-gossip.md sections 1 to 5). Stateless except for the keyring.
 */
@NullMarked
package dev.praetor.gossip.codec;

import org.jspecify.annotations.NullMarked;
