/** End-to-end ACL tests, optionally compared with a real Consul. */
@NullMarked
package dev.praetor.interop.acl;

import org.jspecify.annotations.NullMarked;
