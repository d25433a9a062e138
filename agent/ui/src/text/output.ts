import { findJsonError, formatJson } from './json';

const HTTP_RESPONSE = /^HTTP [A-Z]+ \S+: (\d{3}.*?) Output:(.*)$/s;
const DIAL_ERROR = /^(?:[A-Za-z]+ "\S+": )?dial (?:tcp|udp) (\S+): (?:connect: )?(.+)/;
const REQUEST_ERROR = /^[A-Za-z]+ "(https?:\S+)": (.+)/;
const DATABASE_ERROR = /^PostgreSQL (\S+): (?:dial tcp \S+: (?:connect: )?)?(.+)/;

const MAX_SUMMARY = 300;

/** Summarizes check output in one line that starts with the error, because the end may be cut off. Pure. */
export function errorOf(output: string): string {
    const text = output.trim();
    const [, status, body] = HTTP_RESPONSE.exec(text) ?? [];
    if (status !== undefined) {
        return [status, oneLine(body ?? '')].filter(Boolean).join(': ');
    }
    const [, target, error] = DIAL_ERROR.exec(text) ?? REQUEST_ERROR.exec(text) ?? DATABASE_ERROR.exec(text) ?? [];
    if (error !== undefined) {
        return oneLine(`${error} (${target})`);
    }
    return oneLine(text.startsWith('{') ? text : (text.split('\n', 1)[0] ?? ''));
}

/** The parts of an error that differ between instances with the same problem. */
const VARIABLE_PARTS = [
    /\b[a-z][a-z0-9+.-]*:\/\/[^\s"')]+/gi, // URL
    /\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z|[+-][\d:]+)?/g, // time
    /\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/gi, // UUID
    /\[[0-9a-f]*:[0-9a-f:.]+(?:%\w+)?\](?::\d+)?|(?<![\w:])(?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{1,4}\b/gi, // IPv6
    /\b\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?/g, // IPv4
    /\b[a-z][\w.-]*:\d{2,5}\b/gi, // host and port
    /(?<=\blookup )[\w.-]+|(?<=\bport[ =])\d+/gi,
    /\b(?:\d+(?:\.\d+)? ?(?:[nuµm]?s|m|h|min|secs?|(?:millisecond|second|minute|hour)s?)(?![a-z]))+/g, // duration
];

/** Returns the same text for errors that differ only by address, port, time or duration. Pure. */
export function shapeOf(output: string): string {
    const error = errorOf(output);
    const shape = VARIABLE_PARTS.reduce((text, part) => text.replace(part, '*'), error);
    // Long errors are cut at a fixed length, and so at different words.
    return error.length > MAX_SUMMARY ? shape.slice(0, (MAX_SUMMARY * 2) / 3) : shape;
}

function oneLine(text: string): string {
    const line = text.replace(/\s+/g, ' ').trim();
    return line.length > MAX_SUMMARY ? `${line.slice(0, MAX_SUMMARY)}…` : line;
}

/** Indents output that is JSON, or an HTTP check's JSON response. Returns other output unchanged. Pure. */
export function formatOutput(output: string): string {
    const body = HTTP_RESPONSE.exec(output)?.[2] ?? output;
    if (!/^\s*[{[]/.test(body) || findJsonError(body) !== undefined) {
        return output;
    }
    const head = output.slice(0, output.length - body.length);
    return `${head}\n${formatJson(body)}`.trim();
}
