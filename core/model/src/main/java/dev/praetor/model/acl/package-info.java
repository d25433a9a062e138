/** Records for ACL tokens, policies, roles, auth methods and binding rules (http-api.md 3.7). */
@NullMarked
package dev.praetor.model.acl;

import org.jspecify.annotations.NullMarked;
