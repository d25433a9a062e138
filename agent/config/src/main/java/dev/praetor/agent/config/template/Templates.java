package dev.praetor.agent.config.template;

import dev.praetor.base.go.GoQuote;
import java.util.List;
import java.util.Map;

/** Expands address templates for one machine. Immutable. */
public final class Templates {

    private final AddressFunctions addresses;
    private final Map<String, Function> functions;

    public Templates(LocalHost host) {
        this.addresses = new AddressFunctions(host);
        this.functions = BuiltinFunctions.byName();
        this.functions.putAll(addresses.byName());
    }

    /** Returns whether a string contains a template action. */
    public static boolean isIn(String text) {
        return text.contains("{{");
    }

    /**
     * Expands a template over a struct, with Go's built-in functions only.
     *
     * @param name the template's name in errors
     * @param fields strings, booleans and lists of strings
     */
    public static String expand(String name, String text, Map<String, Object> fields) throws TemplateException {
        Map<String, Function> builtIn = BuiltinFunctions.byName();
        try {
            return Evaluator.run(text, Parser.parse(text, builtIn.keySet()), builtIn, fields);
        } catch (TemplateException e) {
            throw TemplateErrors.renamed(e, name);
        }
    }

    /**
     * Expands an address template.
     *
     * @throws TemplateException with Go's message, if it fails to parse or evaluate
     */
    public String expand(String text) throws TemplateException {
        if (!isIn(text)) {
            return text;
        }
        List<Part> parts;
        try {
            parts = Parser.parse(text, functions.keySet());
        } catch (TemplateException e) {
            throw new TemplateException("unable to parse template " + GoQuote.quote(text) + ": " + e.text());
        }
        try {
            return Evaluator.run(text, parts, functions, addresses.all());
        } catch (TemplateException e) {
            throw new TemplateException("unable to execute sockaddr input " + GoQuote.quote(text) + ": " + e.text());
        }
    }
}
