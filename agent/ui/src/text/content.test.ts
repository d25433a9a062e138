import { describe, expect, it } from 'vitest';
import { bytesOf, textOf } from './bytes';
import { contentOf, editedBytes, hasMixedLineEnds } from './content';

describe('an edited value', () => {
    it.each([
        ['a\nb\n', 'a\nb\nc', 'a\nb\nc'],
        ['a\r\nb\r\n', 'a\nb\nc', 'a\r\nb\r\nc'],
        ['a\r\nb\n', 'a\nb\nc', 'a\nb\nc'],
        ['\ufeffa\r\n', '\ufeffa\nb\n', '\ufeffa\r\nb\r\n'],
    ])('%j keeps its line endings', (stored, edited, result) => {
        const content = contentOf(bytesOf(stored));
        expect(textOf(editedBytes(content, edited))).toBe(result);
    });

    it.each(['a\r\nb\n', 'a\rb', '\n\r\n'])('%j is unchanged until edited and reports mixed line endings', (stored) => {
        const content = contentOf(bytesOf(stored));
        expect(hasMixedLineEnds(content)).toBe(true);
        expect(textOf(editedBytes(content, content.text))).toBe(stored);
    });

    it('does not report uniform line endings as mixed', () => {
        expect(hasMixedLineEnds(contentOf(bytesOf('a\r\nb\r\n')))).toBe(false);
        expect(hasMixedLineEnds(contentOf(bytesOf('a\nb')))).toBe(false);
    });

    it('can be binary', () => {
        expect(contentOf(new Uint8Array([0, 255])).text).toBeUndefined();
    });
});
