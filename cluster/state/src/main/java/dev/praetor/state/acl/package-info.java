/** ACL tables, commands and queries. */
@NullMarked
package dev.praetor.state.acl;

import org.jspecify.annotations.NullMarked;
