import { bytesOf, textOf } from './bytes';

/**
 * A value being edited. Textareas normalize line endings, so the original line ending is stored with the text. Pure.
 */
export interface Content {
    /** The text with LF line endings. Undefined for binary data. */
    readonly text: string | undefined;
    readonly lineEnd: '\n' | '\r\n';
    /** The bytes as they were read. */
    readonly original: Uint8Array<ArrayBuffer>;
}

export function contentOf(original: Uint8Array<ArrayBuffer>): Content {
    const text = textOf(original);
    const lineEnd = text !== undefined && /\r\n/.test(text) && !/[^\r]\n|^\n/.test(text) ? '\r\n' : '\n';
    return { text: text?.replace(/\r\n?/g, '\n'), lineEnd, original };
}

/** Whether the text has mixed line endings, which editing normalizes. */
export function hasMixedLineEnds({ original, text, lineEnd }: Content): boolean {
    return text !== undefined && text.replaceAll('\n', lineEnd) !== textOf(original);
}

/** Returns the bytes to store for the edited text. */
export function editedBytes(content: Content, text: string | undefined): Uint8Array<ArrayBuffer> {
    return text === undefined || text === content.text
        ? content.original
        : bytesOf(text.replaceAll('\n', content.lineEnd));
}
