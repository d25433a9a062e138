/**
 * Address templates: {@code {{ GetPrivateInterfaces | include "network" "10.0.0.0/8" | attr "address" }}} becomes an
 * address of this machine. The language is Go's {@code text/template} with the functions of go-sockaddr. Everything but
 * {@link dev.praetor.agent.config.template.LocalHost} is pure: it works on given addresses and routes.
 */
@org.jspecify.annotations.NullMarked
package dev.praetor.agent.config.template;
