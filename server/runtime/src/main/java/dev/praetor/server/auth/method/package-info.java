/**
 * ACL auth methods, which verify credentials from other systems (JWT, Kubernetes, AWS), and binding rules, which decide
 * what a login is granted. The caller stores the tokens, auth methods and rules.
 */
@NullMarked
package dev.praetor.server.auth.method;

import org.jspecify.annotations.NullMarked;
