package dev.praetor.model.query.template;

import dev.praetor.base.go.GoParseException;
import dev.praetor.model.filter.GoRegexp;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.model.query.ServiceQuery;
import dev.praetor.model.query.ServiceQueryBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A compiled prepared query template. It matches all names that start with its own, and renders a query for each.
 * Immutable.
 */
public final class QueryTemplate {

    private final PreparedQuery query;
    private final @Nullable GoRegexp pattern;

    /** The compiled strings that contain interpolations, by path. */
    private final Map<String, Formula> formulas;

    private final long sourceLength;

    private QueryTemplate(
            PreparedQuery query, @Nullable GoRegexp pattern, Map<String, Formula> formulas, long sourceLength) {
        this.query = query;
        this.pattern = pattern;
        this.formulas = formulas;
        this.sourceLength = sourceLength;
    }

    /**
     * Compiles a template and test-renders it for its own name, the shortest that it matches.
     *
     * @throws TemplateException if it is malformed, exceeds a limit or fails to render
     */
    public static QueryTemplate compile(PreparedQuery query) {
        QueryTemplateOptions options = query.template();
        if (!options.type().equals(QueryTemplateOptions.NAME_PREFIX_MATCH)) {
            throw new TemplateException("Bad Template.Type '" + options.type() + "'");
        }
        Map<String, Expression> expressions = new HashMap<>();
        AtomicLong source = new AtomicLong();
        ServiceTexts.mapStrings(query.service(), (path, text) -> {
            if (text.indexOf('$') >= 0) {
                TemplateLimits.checkSource(path, source.addAndGet(text.length()));
                expressions.put(path, parse(path, text));
            }
            return text;
        });
        GoRegexp pattern = pattern(options.regexp());
        Scope scope = scope(query, pattern, query.name(), "");
        Map<String, Formula> formulas = new HashMap<>();
        ServiceTexts.mapStrings(query.service(), (path, text) -> {
            Expression expression = expressions.get(path);
            if (expression != null) {
                formulas.put(path, formula(path, text, expression, scope));
            }
            return text;
        });
        return new QueryTemplate(query, pattern, Map.copyOf(formulas), source.get());
    }

    /** A rough upper estimate of the memory that the compiled expressions and their matcher retain. */
    public long estimatedBytes() {
        long patternBytes = pattern == null ? 0 : 200L * pattern.size() + 16 * TemplateLimits.captureSlots(pattern);
        return 100 * sourceLength + patternBytes;
    }

    private static Expression parse(String path, String text) {
        try {
            return Parser.parse(text);
        } catch (TemplateException malformed) {
            throw new TemplateException("Bad format '" + text + "' in Service" + path + ": " + malformed.message());
        }
    }

    private static Formula formula(String path, String text, Expression expression, Scope scope) {
        try {
            NameChecker.check(expression);
            Formula formula = TypeChecker.of(expression);
            formula.evaluate(scope);
            return formula;
        } catch (TemplateException invalid) {
            throw evaluationError(path, text, invalid);
        }
    }

    private static TemplateException evaluationError(String path, String text, TemplateException cause) {
        if (cause.isOverLimit()) {
            return cause;
        }
        return new TemplateException("Bad evaluation for '" + text + "' in Service" + path + ": " + cause.message());
    }

    private static @Nullable GoRegexp pattern(String regexp) {
        if (regexp.isEmpty()) {
            return null;
        }
        try {
            GoRegexp pattern = GoRegexp.compile(regexp);
            TemplateLimits.checkPattern(pattern);
            return pattern;
        } catch (GoParseException malformed) {
            throw new TemplateException("Bad Regexp: " + malformed.getMessage());
        }
    }

    private static Scope scope(PreparedQuery query, @Nullable GoRegexp pattern, String name, String segment) {
        TemplateLimits.checkName("Query name", name);
        TemplateLimits.checkName("Segment", segment);
        String prefix = query.name();
        return new Scope(
                Map.of(
                        "name.full", name,
                        "name.prefix", prefix,
                        "name.suffix", name.startsWith(prefix) ? name.substring(prefix.length()) : name,
                        "agent.segment", segment),
                pattern == null ? List.of() : pattern.groups(name));
    }

    /**
     * Renders the query for a name.
     *
     * @param name a name that the template matches
     * @param segment the network segment of the requesting agent, usually empty
     * @throws TemplateException if an expression fails or a limit is exceeded
     */
    public PreparedQuery render(String name, String segment) {
        Scope scope = scope(query, pattern, name, segment);
        ServiceQuery service = ServiceTexts.mapStrings(query.service(), (path, text) -> {
            Formula formula = formulas.get(path);
            return formula == null ? text : value(path, text, formula, scope);
        });
        if (query.template().removeEmptyTags()) {
            service = ServiceQueryBuilder.from(service)
                    .tags(withoutEmpty(service.tags()))
                    .build();
        }
        return PreparedQueryBuilder.from(query).service(service).build();
    }

    private static String value(String path, String text, Formula formula, Scope scope) {
        try {
            return formula.evaluateString(scope);
        } catch (TemplateException invalid) {
            throw evaluationError(path, text, invalid);
        }
    }

    private static List<String> withoutEmpty(@Nullable List<String> tags) {
        return tags == null
                ? List.of()
                : tags.stream().filter(tag -> !tag.isEmpty()).toList();
    }
}
