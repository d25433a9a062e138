/**
 * The list filter. Every word must match, in any property and ignoring case: `web blue`. `tag:blue`, `node:web1`,
 * `status:critical` and `meta.team:shop` match one property, `-blue` excludes rows, and `/^web-[0-9]+$/` is a regular
 * expression. Pure.
 */

/** A row's searchable strings by property. Metadata properties are named `meta.NAME`. */
export type Properties = Readonly<Record<string, readonly string[]>>;

export interface Term {
    /** The term as it was typed. */
    readonly source: string;
    readonly isExcluded: boolean;
    /** The text before a colon, as it was typed. It may not name a property: `localhost:8080`. */
    readonly property: string | undefined;
    /** The word, phrase or regular expression, without its delimiters. */
    readonly value: string;
    readonly isExpression: boolean;
}

/** A term: an optional minus and property, then a regular expression, quoted phrase or word. */
const TERM = /(-?)(?:([a-z]+(?:\.[^\s:]+)?):)?(?:\/((?:[^/\\]|\\.)+)\/(?=\s|$)|"([^"]*)"|(\S+))/gi;

/** Parses the filter of any list. */
export function termsOf(filter: string): readonly Term[] {
    return [...filter.matchAll(TERM)].map(([source, minus, property, expression, quoted, word]) => ({
        source,
        isExcluded: minus === '-',
        property,
        value: expression ?? quoted ?? word ?? '',
        isExpression: expression !== undefined,
    }));
}

/** The inverse of `termsOf`. */
export const textOf = (terms: readonly Term[]) => terms.map((term) => term.source).join(' ');

function matcher({ value, isExpression }: Term): (text: string) => boolean {
    if (isExpression) {
        try {
            const pattern = new RegExp(value, 'i');
            return (text) => pattern.test(text);
        } catch {
            // An incomplete regular expression matches literally.
        }
    }
    const word = value.toLowerCase();
    return (text) => text.toLowerCase().includes(word);
}

/** Compiles a filter to a predicate. An empty filter matches everything. */
export function filterOf(filter: string): (properties: Properties) => boolean {
    const tests = termsOf(filter).map((term) => ({ isFound: finder(term), isExcluded: term.isExcluded }));
    return (properties) => tests.every(({ isFound, isExcluded }) => isFound(properties) !== isExcluded);
}

function finder(term: Term): (properties: Properties) => boolean {
    const property = term.property?.toLowerCase();
    const matches = matcher(term);
    const whole = term.source.slice(Number(term.isExcluded)).toLowerCase();
    const anywhere = property === undefined ? matches : (text: string) => text.toLowerCase().includes(whole);
    return (properties) => {
        if (property !== undefined && Object.hasOwn(properties, property)) {
            return (properties[property] ?? []).some(matches);
        }
        return !property?.startsWith('meta.') && Object.values(properties).some((texts) => texts.some(anywhere));
    };
}
