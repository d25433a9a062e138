/** Locates errors in JSON, and formats JSON without changing its numbers or property order. Pure. */

export interface JsonError {
    /** The line and column are 1-based. */
    readonly line: number;
    readonly column: number;
    readonly text: string;
}

/** Leading whitespace followed by punctuation, a string or a bare word. */
const PART = /([ \t\r\n]*)(?:([{}[\],:])|"([^"\\]*(?:\\.[^"\\]*)*)"|([^\s{}[\],:"]+))/suy;
const WORD = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?)$/;
const STRING = /^[^\\]*(?:\\(?:["\\/bfnrt]|u[\dA-Fa-f]{4})[^\\]*)*$/u;
/** Characters that must be escaped in a string. */
const CONTROL = /[^\P{Cc}\u{7f}-\u{9f}]/u;

interface Part {
    readonly kind: 'sign' | 'string' | 'word';
    readonly text: string;
    readonly place: number;
}

function* partsOf(text: string): Generator<Part> {
    let place = 0;
    for (;;) {
        PART.lastIndex = place;
        const match = PART.exec(text);
        if (match === null) {
            return;
        }
        const [whole, blanks = '', sign, string] = match;
        const start = place + blanks.length;
        place += whole.length;
        const kind = sign !== undefined ? 'sign' : string !== undefined ? 'string' : 'word';
        yield { kind, text: text.slice(start, place), place: start };
    }
}

type Expected = 'value' | 'value or ]' | 'name' | 'name or }' | ':' | 'more' | 'end';

/** Returns the first syntax error, or undefined if the text is valid JSON. */
export function findJsonError(text: string): JsonError | undefined {
    try {
        JSON.parse(text);
        return undefined;
    } catch (error) {
        const [place, words] = search(text) ?? [0, (error as Error).message];
        const before = text.slice(0, place).split('\n');
        return { line: before.length, column: (before.at(-1) ?? '').length + 1, text: words };
    }
}

function search(text: string): [number, string] | undefined {
    const open: string[] = [];
    let expected: Expected = 'value';
    let end = 0;
    for (const part of partsOf(text)) {
        const wrong = tokenError(part) ?? misplaced(part, expected, open.at(-1));
        if (wrong !== undefined) {
            return [part.place, wrong];
        }
        expected = next(part, expected, open);
        end = part.place + part.text.length;
    }
    const rest = text.slice(end).trimStart();
    if (rest.startsWith('"')) {
        return [text.length - rest.length, 'Unterminated string.'];
    }
    const last = open.at(-1);
    return [end, last === undefined ? 'The input is empty.' : `Missing closing ${last === '{' ? '}' : ']'}.`];
}

function tokenError({ kind, text }: Part): string | undefined {
    if (kind === 'string') {
        const inner = text.slice(1, -1);
        if (CONTROL.test(inner)) {
            return 'Newlines and tabs in a string must be escaped as \\n and \\t.';
        }
        return STRING.test(inner) ? undefined : 'Invalid escape sequence in string.';
    }
    if (kind === 'word' && !WORD.test(text)) {
        if (/^(?:\/[/*]|#)/.test(text)) {
            return 'JSON does not allow comments.';
        }
        return /^[-+.\d]/.test(text) ? 'Invalid number.' : 'Strings need double quotes.';
    }
    return undefined;
}

function misplaced(part: Part, expected: Expected, open: string | undefined): string | undefined {
    const isValue = part.kind !== 'sign' || part.text === '{' || part.text === '[';
    const closes = part.text === (open === '{' ? '}' : ']') && part.kind === 'sign' && open !== undefined;
    switch (expected) {
        case 'end':
            return 'Unexpected text after the value.';
        case 'more':
            return closes || part.text === ','
                ? undefined
                : isValue
                  ? 'Missing comma.'
                  : `Expected a comma or ${open === '{' ? '}' : ']'}.`;
        case ':':
            return part.text === ':' ? undefined : 'Expected a colon.';
        case 'name':
        case 'name or }':
            if (part.kind === 'string' || (closes && expected === 'name or }')) {
                return undefined;
            }
            return closes ? 'Trailing commas are not allowed.' : 'Expected a property name in double quotes.';
        case 'value':
        case 'value or ]':
            if (isValue || (closes && expected === 'value or ]')) {
                return undefined;
            }
            return closes && open === '[' ? 'Trailing commas are not allowed.' : 'Expected a value.';
    }
}

function next(part: Part, expected: Expected, open: string[]): Expected {
    if (part.kind === 'sign') {
        switch (part.text) {
            case '{':
                open.push('{');
                return 'name or }';
            case '[':
                open.push('[');
                return 'value or ]';
            case ':':
                return 'value';
            case ',':
                return open.at(-1) === '{' ? 'name' : 'value';
            default:
                open.pop();
        }
    } else if (expected.startsWith('name')) {
        return ':';
    }
    return open.length > 0 ? 'more' : 'end';
}

/** Formats valid JSON with one value per line. */
export function formatJson(text: string, indent = '  '): string {
    let result = '';
    let depth = 0;
    let before = '';
    const newLine = () => {
        result += `\n${indent.repeat(depth)}`;
    };
    for (const { text: part, kind } of partsOf(text)) {
        const isSign = kind === 'sign';
        const closes = isSign && (part === '}' || part === ']');
        if (closes) {
            depth -= 1;
        }
        if (before === ',' || (closes ? !'{['.includes(before) || before === '' : before === '{' || before === '[')) {
            newLine();
        }
        result += part;
        if (isSign && part === ':') {
            result += ' ';
        }
        if (isSign && (part === '{' || part === '[')) {
            depth += 1;
        }
        before = isSign ? part : 'x';
    }
    return text.endsWith('\n') ? `${result}\n` : result;
}
