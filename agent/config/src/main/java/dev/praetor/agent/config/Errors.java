package dev.praetor.agent.config;

import java.util.List;

/** Formats errors like Go's multierror. */
final class Errors {

    private Errors() {}

    /** Returns a heading such as {@code 2 errors occurred:}, one line per error, and a blank line. */
    static String list(List<String> errors) {
        StringBuilder message = new StringBuilder();
        message.append(errors.size()).append(errors.size() == 1 ? " error occurred:\n" : " errors occurred:\n");
        errors.forEach(each -> message.append("\t* ").append(each).append('\n'));
        return message.append('\n').toString();
    }
}
