/** ACL policy rules and authorization decisions (semantics.md section 11). Pure. */
@NullMarked
package dev.praetor.model.acl.rule;

import org.jspecify.annotations.NullMarked;
