/**
 * User-supplied names can contain invisible or bidirectional control characters, which make different keys look the
 * same. This module reveals them. Pure.
 */

export interface Part {
    readonly text: string;
    /** The character's name, such as `U+202E`. Undefined for plain text. */
    readonly code?: string;
}

/** Control, zero-width and bidirectional characters, unusual spaces, and leading, trailing or repeated plain spaces. */
const UNSEEN =
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\u{a0}\u{1680}\u{2000}-\u{200a}\u{202f}\u{205f}\u{3000}\u{115f}\u{1160}\u{3164}\u{ffa0}]|^ +| +$| {2,}/gu;

/** The equivalent for multiline text, where line breaks, tabs and spaces are already visible. */
const UNSEEN_IN_LINES = /[\p{Cf}\p{Zl}\p{Zp}]|(?!\r?\n|\t)\p{Cc}/gu;

/** Splits a name or multiline text into plain text and symbols for invisible characters. */
export function visibleParts(name: string, hasLines = false): readonly Part[] {
    const parts: Part[] = [];
    let end = 0;
    for (const match of name.matchAll(hasLines ? UNSEEN_IN_LINES : UNSEEN)) {
        if (match.index > end) {
            parts.push({ text: name.slice(end, match.index) });
        }
        parts.push(signFor(match[0]));
        end = match.index + match[0].length;
    }
    return end < name.length ? [...parts, { text: name.slice(end) }] : parts;
}

/** Well-known escape sequences. */
const ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\0': '\\0' };

function signFor(characters: string): Part {
    const code = `U+${(characters.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
    if (characters.startsWith(' ')) {
        return {
            text: '·'.repeat(characters.length),
            code: characters.length === 1 ? 'a space' : `${characters.length} spaces`,
        };
    }
    return { text: ESCAPES[characters] ?? code, code };
}

/** Like `visibleParts`, but returns a plain string for places that cannot show markup. */
export function visible(name: string): string {
    return visibleParts(name)
        .map(({ text }) => text)
        .join('');
}
