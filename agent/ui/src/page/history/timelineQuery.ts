import type { HistoryRecord } from '../../api/history';
import { termsOf, textOf } from '../../text/match';
import { millisecondsOf } from '../../text/time';

/** Interprets the Timeline page's URL parameters. Pure. */

export interface TimelineFilter {
    readonly prefix: string | undefined;
    readonly node: string | undefined;
    /** The terms that the UI evaluates. */
    readonly rest: string;
}

/**
 * Finds the terms that servers can look up: `node:NAME`, and a name prefix, which ends with a slash or is in quotes.
 * Servers have no index for other words, which match anywhere.
 */
export function parseFilter(text: string): TimelineFilter {
    const terms = termsOf(text);
    const literal = terms.filter((term) => !term.isExcluded && !term.isExpression);
    const prefix = literal.find((term) => term.property === undefined && /^".*"$|\/$/s.test(term.source));
    const node = literal.find((term) => term.property?.toLowerCase() === 'node');
    return {
        prefix: prefix?.value || undefined,
        node: node?.value || undefined,
        rest: textOf(terms.filter((term) => term !== node && term !== prefix)),
    };
}

/** Returns a filter that finds the records of a record's object. */
export function filterFor({ Name, Node }: HistoryRecord): string {
    // A phrase cannot contain a quote, but the part before it is still a prefix.
    const phrase = (text: string) => `"${text.split('"')[0]}"`;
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
