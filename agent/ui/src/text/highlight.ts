import { type Format, type Kind, type Rule, rulesOf } from './languages';

/**
 * Highlights text line by line. Each line depends only on the state left by the previous line, so an edit costs only
 * the lines it affects. Pure.
 */

export interface Token {
    readonly text: string;
    /** Absent for plain text. */
    readonly kind?: Kind | undefined;
}

/** A construct that continues on the next line. */
export interface Open {
    readonly kind: Kind | undefined;
    /** Equal for constructs that end in the same way. */
    readonly id: string;
    /** Returns the offset just past the construct's end, or -1 if it covers the whole line. */
    readonly endIn: (line: string) => number;
}

export interface Line {
    readonly tokens: readonly Token[];
    readonly open: Open | undefined;
}

/** Longer lines are not highlighted. It would be slow, and they are rarely read. */
const MAX_LINE_LENGTH = 2_000;

/** One regular expression per format, with a capture group for each rule. */
const expressions = new Map<Format, RegExp>();

function expressionOf(format: Format): RegExp {
    const known = expressions.get(format);
    if (known) {
        return known;
    }
    const sources = rulesOf(format).map(({ match }) => `(${match.source})`);
    const expression = new RegExp(sources.join('|') || '$^', 'gu');
    expressions.set(format, expression);
    return expression;
}

/** Highlights one line. `open` is the state left by the previous line. */
export function highlightLine(line: string, format: Format, open: Open | undefined): Line {
    const tokens: Token[] = [];
    const add = (text: string, kind: Kind | undefined) => {
        const last = tokens.at(-1);
        if (last && last.kind === kind) {
            tokens[tokens.length - 1] = { text: last.text + text, kind };
        } else if (text !== '') {
            tokens.push({ text, kind });
        }
    };
    let place = 0;
    if (open) {
        const end = open.endIn(line);
        if (end < 0) {
            return { tokens: line === '' ? [] : [{ text: line, kind: open.kind }], open };
        }
        add(line.slice(0, end), open.kind);
        place = end;
    }
    if (line.length > MAX_LINE_LENGTH) {
        add(line.slice(place), undefined);
        return { tokens, open: undefined };
    }
    const rules = rulesOf(format);
    const expression = expressionOf(format);
    expression.lastIndex = place;
    let later: Open | undefined;
    for (let match = expression.exec(line); match !== null; match = expression.exec(line)) {
        const rule = rules[match.slice(1).findIndex((group) => group !== undefined)];
        add(line.slice(place, match.index), undefined);
        place = match.index + match[0].length;
        if (match[0] === '') {
            expression.lastIndex += 1;
        }
        add(match[0], rule?.kind);
        if (rule?.end) {
            const end = offsetAfter(rule.end, line, place);
            if (end < 0) {
                add(line.slice(place), rule.kind);
                return { tokens, open: openUntil(rule.end, rule.kind) };
            }
            add(line.slice(place, end), rule.kind);
            place = end;
            expression.lastIndex = end;
        }
        later ??= rule && openAfterLine(rule, match[0], line);
    }
    add(line.slice(place), undefined);
    return { tokens, open: later };
}

function offsetAfter(end: RegExp, line: string, from: number): number {
    const search = new RegExp(end.source, 'gu');
    search.lastIndex = from;
    return search.exec(line) === null ? -1 : search.lastIndex;
}

function openUntil(end: RegExp, kind: Kind | undefined): Open {
    return { kind, id: end.source, endIn: (line) => offsetAfter(end, line, 0) };
}

/** Returns the construct that starts on the next line, if any. */
function openAfterLine({ kind, isHeredoc, isIndented }: Rule, match: string, line: string): Open | undefined {
    if (isHeredoc) {
        const word = /\w+/.exec(match)?.[0] ?? '';
        return { kind, id: `<<${word}`, endIn: (next) => (next.trim() === word ? next.length : -1) };
    }
    if (isIndented) {
        const indent = indentOf(line);
        return { kind, id: `>${indent}`, endIn: (next) => (next.trim() === '' || indentOf(next) > indent ? -1 : 0) };
    }
    return undefined;
}

function indentOf(line: string): number {
    return line.length - line.trimStart().length;
}

export function highlightLines(lines: readonly string[], format: Format): readonly Line[] {
    let open: Open | undefined;
    return lines.map((text) => {
        const line = highlightLine(text, format, open);
        open = line.open;
        return line;
    });
}
