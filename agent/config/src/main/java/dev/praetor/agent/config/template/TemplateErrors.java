package dev.praetor.agent.config.template;

/** Creates template errors with positions, in Go's format. Pure. */
final class TemplateErrors {

    private static final String NAME = "sockaddr.Parse";

    private TemplateErrors() {}

    /** Creates a parse error. */
    static TemplateException syntax(String template, int position, String message) {
        return new TemplateException("template: " + NAME + ":" + line(template, position) + ": " + message);
    }

    /** Creates an evaluation error. */
    static TemplateException execution(String template, int position, String part, String message) {
        int column = position - (template.lastIndexOf('\n', position - 1) + 1);
        return new TemplateException("template: " + NAME + ":" + line(template, position) + ":" + column
                + ": executing \"" + NAME + "\" at <" + part + ">: " + message);
    }

    /** Returns the same error for a template with another name. */
    static TemplateException renamed(TemplateException error, String name) {
        return new TemplateException(error.text().replace(NAME, name));
    }

    private static long line(String template, int position) {
        return 1
                + template.substring(0, position).chars().filter(c -> c == '\n').count();
    }
}
