import { describe, expect, it } from 'vitest';
import { visible, visibleParts } from './visible';

describe('an invisible character', () => {
    it.each([
        ['app/colour', 'app/colour'],
        ['two words', 'two words'],
        ['grün 色 😀', 'grün 色 😀'],
        ['', ''],
        ['end ', 'end·'],
        [' a  b', '·a··b'],
        ['a\nb\u0000\u007f', 'a\\nb\\0U+007F'],
        ['gpj.\u202eexe', 'gpj.U+202Eexe'],
        ['a\u200bb\u00a0c\ufeff', 'aU+200BbU+00A0cU+FEFF'],
    ])('in %j is shown as %j', (name, shown) => {
        expect(visible(name)).toBe(shown);
    });

    it('is separated from the surrounding text', () => {
        expect(visibleParts('a\tb')).toEqual([{ text: 'a' }, { text: '\\t', code: 'U+0009' }, { text: 'b' }]);
    });

    it('is not marked if it is a line break or tab in multiline text', () => {
        const parts = visibleParts('a  b\r\n\tc\u202ed\u001b[0m', true);
        expect(parts.map((part) => part.text)).toEqual(['a  b\r\n\tc', 'U+202E', 'd', 'U+001B', '[0m']);
    });
});
