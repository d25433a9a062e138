/** Builds DNS responses. Pure: catalog data, settings, time and randomness are arguments. */
@NullMarked
package dev.praetor.agent.dns.answer;

import org.jspecify.annotations.NullMarked;
