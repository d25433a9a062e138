package dev.praetor.model.query.template;

/** Thrown if a template is malformed or fails to evaluate, with Consul's message, or if it exceeds a limit. */
public final class TemplateException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean overLimit;

    TemplateException(String message) {
        this(message, false);
    }

    private TemplateException(String message, boolean overLimit) {
        super(message, null, false, false);
        this.overLimit = overLimit;
    }

    static TemplateException overLimit(String message) {
        return new TemplateException(message, true);
    }

    /** Whether the template may be valid but exceeds one of {@link TemplateLimits}. */
    public boolean isOverLimit() {
        return overLimit;
    }

    /** The message, which is never null. */
    public String message() {
        return String.valueOf(getMessage());
    }
}
