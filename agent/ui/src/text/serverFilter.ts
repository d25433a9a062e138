import { type Term, termsOf, textOf } from './match';

/** A filter split into an expression for the server and the terms that the UI evaluates. */
export interface SplitFilter {
    /** The expression for the `filter` parameter. Undefined if the server has nothing to evaluate. */
    readonly serverExpression: string | undefined;
    readonly rest: string;
}

const META = 'meta.';

/**
 * Splits the filter of a list whose rows have no metadata. `meta.team:shop` becomes a condition on `selector`, such as
 * `Service.Meta`. Pure.
 */
export function splitFilter(filter: string, selector: string): SplitFilter {
    const terms = termsOf(filter);
    const conditions = terms.filter(isOnMeta).map(({ property = '', value, isExpression, isExcluded }) => {
        const name = quote(property.slice(META.length));
        const pattern = isExpression && isComplete(value) ? value : escaped(value);
        // Servers treat a pattern as matching if the key is missing, so also require the key.
        const found = `${selector} contains ${name} and ${selector}[${name}] matches ${quote(`(?i)${pattern}`)}`;
        return isExcluded ? `not (${found})` : `(${found})`;
    });
    return {
        serverExpression: conditions.length === 0 ? undefined : conditions.join(' and '),
        rest: textOf(terms.filter((term) => !isOnMeta(term))),
    };
}

const isOnMeta = ({ property }: Term) => property?.toLowerCase().startsWith(META) ?? false;

/** Combines two conditions with `and`. The first is optional. */
export function both(first: string | undefined, second: string): string {
    return first === undefined ? second : `${first} and ${second}`;
}

/**
 * Quotes a string for a filter expression. A quote ends the value even after a backslash, so it is written as a hex
 * escape.
 */
export function quote(text: string): string {
    return `"${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '\\x22')}"`;
}

/** An incomplete regular expression is treated as literal text. */
function isComplete(expression: string): boolean {
    try {
        new RegExp(expression);
        return true;
    } catch {
        return false;
    }
}

/** Escapes a string for use in a regular expression. */
export function escaped(text: string): string {
    return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
