/** Credentials and HTTP settings for the AWS SDK, which is loaded only when a feature uses it. */
@NullMarked
package dev.praetor.agent.aws;

import org.jspecify.annotations.NullMarked;
