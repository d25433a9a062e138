/** Parses HCL and its JSON form, with enough detail for an editor to highlight text and locate errors. Pure. */

export type TokenKind = 'comment' | 'text' | 'number' | 'word' | 'sign' | 'broken';

export interface Token {
    readonly kind: TokenKind;
    readonly text: string;
    /** The start offset. */
    readonly at: number;
}

export interface Braces {
    readonly items: readonly Item[];
    readonly at: Token;
}

export interface List {
    readonly values: readonly Value[];
    readonly at: Token;
}

export type Value = Token | Braces | List;

/** `key "a" { … }` has two keys. `acl = "read"` has one key and is an assignment. */
export interface Item {
    readonly keys: readonly [Token, ...Token[]];
    readonly value: Value;
    readonly isAssigned: boolean;
}

/** A problem in a range of the text. */
export interface Diagnostic {
    readonly at: number;
    readonly end: number;
    readonly message: string;
    /** Whether this is only a warning, because servers accept the text. */
    readonly isHint: boolean;
}

const ESCAPE = String.raw`\\(?:[abfnrtv\\"]|[0-7]{3}|x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})`;
const TOKEN = new RegExp(
    [
        String.raw`(?<comment>#[^\r\n]*|//[^\r\n]*|/\*[^]*?\*/)`,
        String.raw`(?<text>"(?:[^"\\\n$]|\$(?!\{)|\$\{(?:[^{}]|\{[^{}]*\})*\}|${ESCAPE})*"|<<-?([\p{L}\p{Nd}_]+)\n(?:[^\n]*\n)*?[ \t]*\3\r*(?=\n))`,
        String.raw`(?<number>-?(?:0[xX][\da-fA-F]+|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?))`,
        String.raw`(?<word>[\p{L}_][\p{L}\p{Nd}_.-]*)`,
        String.raw`(?<sign>[{}[\],=:])`,
        String.raw`(?<broken>"[^\n]*|/\*[^]*|[^ \t\r\n])`,
    ].join('|'),
    'gu',
);

const KINDS: readonly TokenKind[] = ['comment', 'text', 'number', 'word', 'sign', 'broken'];

/** Splits text into tokens, skipping whitespace. */
export function tokensOf(text: string): readonly Token[] {
    return [...text.matchAll(TOKEN)].map((match) => ({
        kind: KINDS.find((kind) => match.groups?.[kind] !== undefined) ?? 'broken',
        text: match[0],
        at: match.index,
    }));
}

/** Returns the unquoted value of a string token, or the text of any other token. */
export function textOf({ kind, text }: Token): string {
    return kind === 'text' && text.startsWith('"') ? text.slice(1, -1).replace(/\\(["\\])/g, '$1') : text;
}

/** A syntax error. */
export class HclError extends Error {
    constructor(
        readonly token: Token,
        message: string,
    ) {
        super(message);
    }
}

/** Parses the top-level items. Throws an HclError at the first syntax error. */
export function parseHcl(text: string): readonly Item[] {
    return new Reader(text).all();
}

class Reader {
    private readonly tokens: readonly Token[];
    private readonly isJson: boolean;
    private readonly end: Token;
    private next = 0;

    constructor(text: string) {
        this.tokens = tokensOf(text).filter((token) => token.kind !== 'comment');
        this.isJson = this.tokens[0]?.text === '{';
        this.end = { kind: 'sign', text: '', at: text.trimEnd().length };
    }

    all(): readonly Item[] {
        const broken = this.tokens.find((token) => token.kind === 'broken');
        if (broken !== undefined) {
            throw new HclError(broken, BROKEN[broken.text[0] ?? ''] ?? `Unexpected character ${broken.text}.`);
        }
        const items = this.isJson ? this.braces(this.take()).items : this.items();
        // Servers ignore these characters after an object.
        while (this.isJson && (this.skip('}') || this.skip(','))) {}
        const rest = this.peek();
        if (rest !== this.end) {
            throw new HclError(
                rest,
                rest.text === '}' ? 'Unexpected closing brace.' : 'Unexpected text after the object.',
            );
        }
        return items;
    }

    private peek(): Token {
        return this.tokens[this.next] ?? this.end;
    }

    private take(): Token {
        const token = this.peek();
        this.next += 1;
        return token;
    }

    private skip(sign: string): boolean {
        const isThere = this.peek().text === sign;
        this.next += isThere ? 1 : 0;
        return isThere;
    }

    /** Parses up to a closing brace or the end of the input. */
    private items(): readonly Item[] {
        const items: Item[] = [];
        while (this.peek() !== this.end && this.peek().text !== '}') {
            items.push(this.item());
            const hasComma = this.skip(',');
            if (this.isJson && !hasComma && this.peek() !== this.end && this.peek().text !== '}') {
                throw new HclError(this.peek(), 'Missing comma.');
            }
        }
        return items;
    }

    private item(): Item {
        const first = this.take();
        if (!this.isKey(first)) {
            throw new HclError(first, 'Expected a name.');
        }
        const keys: [Token, ...Token[]] = [first];
        while (this.isKey(this.peek())) {
            keys.push(this.take());
        }
        if (this.skip(this.isJson ? ':' : '=')) {
            if (keys.length > 1) {
                throw new HclError(first, `A named rule needs braces: ${nameOf(keys)} { … }`);
            }
            return { keys, value: this.value(first), isAssigned: true };
        }
        const open = this.take();
        if (open.text !== '{' || this.isJson) {
            const sign = this.isJson ? 'a colon' : keys.length > 1 ? 'an opening brace' : '= or an opening brace';
            throw new HclError(open === this.end ? first : open, `Expected ${sign} after ${nameOf(keys)}.`);
        }
        return { keys, value: this.braces(open), isAssigned: false };
    }

    private isKey(token: Token): boolean {
        return token.kind === 'text' || (token.kind === 'word' && !this.isJson && !isLiteral(token));
    }

    private braces(open: Token): Braces {
        const items = this.items();
        if (!this.skip('}')) {
            throw new HclError(open, 'Unclosed brace.');
        }
        return { items, at: open };
    }

    private value(before: Token): Value {
        const token = this.take();
        if (token.text === '{') {
            return this.braces(token);
        }
        if (token.text === '[') {
            return this.list(token);
        }
        if (token.kind === 'word' && !isLiteral(token)) {
            throw new HclError(token, `Strings need double quotes: "${token.text}"`);
        }
        if (token.kind === 'sign') {
            throw new HclError(before, `Expected a value after ${before.text}.`);
        }
        return token;
    }

    private list(open: Token): List {
        const values: Value[] = [];
        while (!this.skip(']')) {
            if (this.peek() === this.end) {
                throw new HclError(open, 'Unclosed bracket.');
            }
            values.push(this.value(open));
            if (!this.skip(',') && this.peek().text !== ']') {
                throw new HclError(this.peek() === this.end ? open : this.peek(), 'Expected a comma or ].');
            }
        }
        return { values, at: open };
    }
}

const BROKEN: Readonly<Record<string, string>> = {
    '"': 'Unterminated string or invalid escape sequence.',
    '/': 'Unterminated comment.',
};

function isLiteral({ text }: Token): boolean {
    return text === 'true' || text === 'false' || text === 'null';
}

function nameOf(keys: readonly Token[]): string {
    return keys.map((key) => key.text).join(' ');
}
