import { findJsonError, formatJson } from './json';

const HTTP_RESPONSE = /^HTTP [A-Z]+ \S+: (\d{3}.*?) Output:(.*)$/s;
const DIAL_ERROR = /^(?:[A-Za-z]+ "\S+": )?dial (?:tcp|udp) (\S+): (?:connect: )?(.+)/;
const REQUEST_ERROR = /^[A-Za-z]+ "(https?:\S+)": (.+)/;

const MAX_SUMMARY = 300;

/** Summarizes check output in one line that starts with the error, because the end may be cut off. Pure. */
export function errorOf(output: string): string {
    const text = output.trim();
    const [, status, body] = HTTP_RESPONSE.exec(text) ?? [];
    if (status !== undefined) {
        return [status, oneLine(body ?? '')].filter(Boolean).join(': ');
    }
    const [, target, error] = DIAL_ERROR.exec(text) ?? REQUEST_ERROR.exec(text) ?? [];
    if (error !== undefined) {
        return oneLine(`${error} (${target})`);
    }
    return oneLine(text.startsWith('{') ? text : (text.split('\n', 1)[0] ?? ''));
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
