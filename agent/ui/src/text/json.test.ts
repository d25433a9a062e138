import { describe, expect, it } from 'vitest';
import { findJsonError, formatJson } from './json';

describe('JSON errors', () => {
    it.each([
        ['', 1, 1, 'The input is empty.'],
        ['{\n  "a": 1,\n}', 3, 1, 'Trailing commas are not allowed.'],
        ['[1,]', 1, 4, 'Trailing commas are not allowed.'],
        ['{"a": 1 "b": 2}', 1, 9, 'Missing comma.'],
        ['{"a" 1}', 1, 6, 'Expected a colon.'],
        ['{"a": }', 1, 7, 'Expected a value.'],
        ['{a: 1}', 1, 2, 'Strings need double quotes.'],
        ["['a']", 1, 2, 'Strings need double quotes.'],
        ['{1: 1}', 1, 2, 'Expected a property name in double quotes.'],
        ['{"a": "b}', 1, 7, 'Unterminated string.'],
        ['{"a": [1, 2', 1, 12, 'Missing closing ].'],
        ['[1}', 1, 3, 'Expected a comma or ].'],
        ['{"a": 01}', 1, 7, 'Invalid number.'],
        ['{} // no', 1, 4, 'JSON does not allow comments.'],
        ['1 2', 1, 3, 'Unexpected text after the value.'],
        ['["a\nb"]', 1, 2, 'Newlines and tabs in a string must be escaped as \\n and \\t.'],
        ['["\\x"]', 1, 2, 'Invalid escape sequence in string.'],
    ])('%j fails at line %i, column %i: %s', (text, line, column, words) => {
        expect(findJsonError(text)).toEqual({ line, column, text: words });
    });

    it('are not reported for valid JSON', () => {
        expect(findJsonError(' {"a": [1, -2.5e+3, true, null, "\\u00e4\\\\", {}, []]}\n')).toBeUndefined();
    });
});

describe('formatted JSON', () => {
    it('preserves numbers and property names exactly', () => {
        const text = '{"b":12345678901234567890,"a":[1.0,{},[],"x,{:"],"a":{"c":null}}\n';
        expect(formatJson(text)).toBe(
            [
                '{',
                '  "b": 12345678901234567890,',
                '  "a": [',
                '    1.0,',
                '    {},',
                '    [],',
                '    "x,{:"',
                '  ],',
                '  "a": {',
                '    "c": null',
                '  }',
                '}',
                '',
            ].join('\n'),
        );
    });

    it.each(['1', '"a"', '[]', '{"a":{"b":[[1,2],[]]}}'])('matches JSON.stringify for %s', (text) => {
        expect(formatJson(text)).toBe(JSON.stringify(JSON.parse(text), null, 2));
        expect(formatJson(formatJson(text))).toBe(formatJson(text));
    });
});
