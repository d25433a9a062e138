/**
 * The list filter. Every word must match, in any property and ignoring case: `web blue`. `tag:blue`, `node:web1`,
 * `status:critical` and `meta.team:shop` match one property, `-blue` excludes rows, and `/^web-[0-9]+$/` is a regular
 * expression. Pure.
 */

/** A row's searchable strings by property. Metadata properties are named `meta.NAME`. */
export type Properties = Readonly<Record<string, readonly string[]>>;

interface Term {
    readonly property: string | undefined;
    /** The whole term in lowercase, for terms whose colon does not name a property: `10.0.0.1:8080`. */
    readonly whole: string;
    readonly matches: (text: string) => boolean;
    readonly isExcluded: boolean;
}

/** A term: an optional minus and property, then a regular expression, quoted phrase or word. */
export const TERM = /(-?)(?:([a-z]+(?:\.[^\s:]+)?):)?(?:\/((?:[^/\\]|\\.)+)\/(?=\s|$)|"([^"]*)"|(\S+))/gi;

function termsOf(filter: string): readonly Term[] {
    return [...filter.matchAll(TERM)].map(([term, minus, property, expression, quoted, word]) => ({
        property: property?.toLowerCase(),
        whole: term.slice(minus?.length).toLowerCase(),
        isExcluded: minus === '-',
        matches: matcher(expression, (quoted ?? word ?? '').toLowerCase()),
    }));
}

function matcher(expression: string | undefined, word: string): (text: string) => boolean {
    if (expression !== undefined) {
        try {
            const pattern = new RegExp(expression, 'i');
            return (text) => pattern.test(text);
        } catch {
            // An incomplete regular expression matches literally.
            return (text) => text.toLowerCase().includes(expression.toLowerCase());
        }
    }
    return (text) => text.toLowerCase().includes(word);
}

/** Compiles a filter to a predicate. An empty filter matches everything. */
export function filterOf(filter: string): (properties: Properties) => boolean {
    const terms = termsOf(filter);
    return (properties) => terms.every((term) => isFound(term, properties) !== term.isExcluded);
}

function isFound({ property, whole, matches }: Term, properties: Properties): boolean {
    if (property !== undefined && property in properties) {
        return (properties[property] ?? []).some(matches);
    }
    if (property?.startsWith('meta.')) {
        return false;
    }
    const test = property === undefined ? matches : (text: string) => text.toLowerCase().includes(whole);
    return Object.values(properties).some((texts) => texts.some(test));
}
