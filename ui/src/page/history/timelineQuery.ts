import type { HistoryRecord } from '../../api/history';
import { type Term, termsOf, textOf } from '../../text/match';
import { millisecondsOf } from '../../text/time';

/** Interprets the Timeline page's URL parameters. Pure. */

export interface TimelineFilter {
    readonly prefix: string | undefined;
    readonly node: string | undefined;
    /** The terms that the UI evaluates. */
    readonly rest: string;
}

const PROPERTIES = ['name', 'node', 'kind', 'author', 'message'];

/** Finds the terms that servers can look up: `node:NAME`, and the plain words, which together are a name prefix. */
export function parseFilter(text: string): TimelineFilter {
    const terms = termsOf(text);
    const propertyOf = (term: Term) => PROPERTIES.find((name) => name === term.property?.toLowerCase());
    const literal = terms.filter((term) => !term.isExcluded && !term.isExpression);
    const words = literal.filter((term) => propertyOf(term) === undefined);
    const node = literal.find((term) => propertyOf(term) === 'node');
    return {
        prefix: words.map((term) => (term.property === undefined ? term.value : term.source)).join(' ') || undefined,
        node: node?.value || undefined,
        rest: textOf(terms.filter((term) => term !== node && !words.includes(term))),
    };
}

/** Returns a filter that finds the records of a record's object. */
export function filterFor({ Name, Node }: HistoryRecord): string {
    // A phrase cannot contain a quote, but the part before it is still a prefix.
    const phrase = (text: string) => (/^\w[\w./-]*$/.test(text) ? text : `"${text.split('"')[0]}"`);
    return [Name && phrase(Name), Node && `node:${phrase(Node)}`].filter(Boolean).join(' ');
}

/** Converts a duration ago, such as `15m`, or an RFC 3339 time to milliseconds since the epoch. */
export function parsePoint(text: string, now: number): number | undefined {
    const time = /^(\d+[hms])+$/.test(text) ? now - millisecondsOf(text) : Date.parse(text);
    return Number.isNaN(time) ? undefined : time;
}

/** Formats a time as the value of a `datetime-local` input. */
export function localInputValue(time: number): string {
    return new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}
