/** Serves the web UI and its settings under {@code ui_config.content_path}. */
@NullMarked
package dev.praetor.agent.http.page;

import org.jspecify.annotations.NullMarked;
