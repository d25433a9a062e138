package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.http.HttpError;

/** Explains that namespaces need Consul Enterprise when a body has a {@code Namespace} field. */
final class EnterpriseFields {
    private static final String NAMESPACE = "json: unknown field \"Namespace\"";

    private EnterpriseFields() {}

    static HttpError explain(HttpError error) {
        String message = error.getMessage();
        if (message == null || !message.endsWith(NAMESPACE)) {
            return error;
        }
        return new HttpError(error.status(), message + " - Namespaces are a Consul Enterprise feature");
    }
}
