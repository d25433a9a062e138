import { describe, expect, it } from 'vitest';
import { bytesOf, fromBase64, sizeText, textOf, toBase64 } from './bytes';

describe('bytes', () => {
    it.each(['', 'a', 'grün', '\ufeffwith a mark', 'x'.repeat(40_000)])('round-trip through base64', (text) => {
        const bytes = bytesOf(text);
        expect(textOf(fromBase64(toBase64(bytes)))).toBe(text);
    });

    it('use standard base64', () => {
        expect(toBase64(bytesOf('grün'))).toBe('Z3LDvG4=');
    });

    it.each([
        ['broken UTF-8', [0xff, 0x41]],
        ['a truncated character', [0xc3]],
        ['a NUL byte', [0x41, 0]],
        ['a bell', [7]],
    ])('are binary if they contain %s', (_, bytes) => {
        expect(textOf(new Uint8Array(bytes))).toBeUndefined();
    });

    it('are text if they contain line endings, tabs and ANSI escapes', () => {
        expect(textOf(bytesOf('a\tb\r\n\u001b[1m\u0085'))).toBe('a\tb\r\n\u001b[1m\u0085');
    });
});

describe('sizeText', () => {
    it.each([
        [0, '0 bytes'],
        [1, '1 byte'],
        [1023, '1023 bytes'],
        [1024, '1 KiB'],
        [12_700, '12.4 KiB'],
        [524_287, '511.9 KiB'],
        [524_288, '512 KiB'],
        [3 * 1024 * 1024, '3 MiB'],
    ])('formats %i as %s', (bytes, text) => {
        expect(sizeText(bytes)).toBe(text);
    });
});
