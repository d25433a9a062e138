import { describe, expect, it } from 'vitest';
import type { KeyPair } from '../api/records';
import { bytesOf } from './bytes';
import { exportFileOf, parseExportFile } from './keyFile';
import cases from './keyFile.cases.txt?raw';

const pair = (Key: string, Value: string | null, Flags: number | string): KeyPair => ({
    Key,
    Value,
    Flags,
    LockIndex: 0,
    CreateIndex: 1,
    ModifyIndex: 2,
});

describe('an export file', () => {
    it('matches the output of the CLI', () => {
        expect(exportFileOf([pair('a', 'eA==', '18446744073709551615'), pair('"flags": "1"', null, 0)])).toBe(
            '[\n\t{\n\t\t"key": "a",\n\t\t"flags": 18446744073709551615,\n\t\t"value": "eA=="\n\t},\n' +
                '\t{\n\t\t"key": "\\"flags\\": \\"1\\"",\n\t\t"flags": 0,\n\t\t"value": ""\n\t}\n]\n',
        );
        expect(exportFileOf([])).toBe('[]\n');
    });

    it('round-trips', () => {
        const file = exportFileOf([pair('a/ü', 'eA==', '18446744073709551615'), pair('b', null, 7)]);
        const desiredKeys = [
            { key: 'a/ü', flags: '18446744073709551615', value: 'eA==' },
            { key: 'b', flags: '7', value: '' },
        ];
        expect(parseExportFile(bytesOf(file))).toEqual(desiredKeys);
        const utf16 = new Uint8Array(new Uint16Array([...`\ufeff${file}`].map((each) => each.charCodeAt(0))).buffer);
        expect(parseExportFile(utf16)).toEqual(desiredKeys);
    });

    it('accepts field names in any case and duplicate keys', () => {
        expect(parseExportFile(bytesOf('[{"Key":"a","VALUE":"eA=="},{"key":"a","value":"eQ=="}]'))).toEqual([
            { key: 'a', flags: '0', value: 'eQ==' },
        ]);
    });

    it('names the position of a byte that is not UTF-8', () => {
        const file = Uint8Array.from('[\n{"key": "büro"}]', (each) => each.charCodeAt(0));
        expect(() => parseExportFile(file)).toThrow(
            'Line 2, column 11: the byte 0xfc is not UTF-8 (in Windows-1252 it is ü).',
        );
    });

    it.each([
        ['[\n  {"key": "a"},\n]', 'Invalid JSON at line 3, column 1'],
        ['{"a": 1}', 'Expected a JSON array of keys'],
        ['[null]', 'Entry 1 must be an object, not null.'],
        ['[{"key":"a"},{"value":""}]', 'Entry 2 has no key.'],
        ['[{"key":"a","flags":-1}]', 'The flags of "a" must be an unsigned 64-bit integer, not -1.'],
        ['[{"key":"a","flags":18446744073709551616}]', 'integer, not 18446744073709551616.'],
        ['[{"key":"a","value":8080}]', 'The value of "a" must be a base64 string, not 8080.'],
        ['[{"key":"a","value":true}]', 'The value of "a" must be a base64 string, not true.'],
        ['[{"key":"a","value":"on"}]', 'The value of "a" is not valid base64.'],
        ['[{"key":"a","value":"?"}]', 'The value of "a" is not valid base64.'],
    ])('reports the error in %s', (text, error) => {
        expect(() => parseExportFile(bytesOf(text))).toThrow(error);
    });
});

const ERRORS: readonly (readonly [RegExp, string])[] = [
    [/^Line (\d+), column (\d+): .*UTF-.*/, 'encoding $1:$2'],
    [/^Invalid JSON at line (\d+),.*/, 'syntax $1'],
    [/^Expected a JSON array.*|.* must be .*, not .*/, 'type'],
    [/^The value of "(.*)" is not valid base64\.$/, 'base64 $1'],
    [/^The key "(.*)" must not begin with a slash\.$/, 'slash $1'],
    [/^Entry \d+ has no key\.$/, 'no-key'],
];

function outcomeOf(file: Uint8Array, prefix: string): string {
    try {
        return [
            'ok',
            ...parseExportFile(file, prefix).map(({ key, flags, value }) => `${key}:${flags}:${atob(value)}`),
        ].join(' ');
    } catch (error) {
        return ERRORS.reduce((text, [pattern, outcome]) => text.replace(pattern, outcome), (error as Error).message);
    }
}

it.each(cases.split('\n').filter((line) => /^\w/.test(line)))('agrees with kv import: %s', (line) => {
    const [outcome, file = '', prefix = ''] = line.split(' | ');
    const bytes = file
        .split(/%([\dA-F]{2})/)
        .flatMap((part, index) => (index % 2 === 0 ? [...bytesOf(part)] : Number.parseInt(part, 16)));
    expect(outcomeOf(Uint8Array.from(bytes), prefix)).toBe(outcome);
});

it('replaces the exported prefix', () => {
    const file = new TextEncoder().encode(JSON.stringify(['a/', 'a/x', 'a/b/'].map((key) => ({ key }))));
    const keys = (prefix: string, replaced: string) => parseExportFile(file, prefix, replaced).map(({ key }) => key);
    expect(keys('c', 'a')).toEqual(['c/', 'c/x', 'c/b/']);
    expect(keys('', 'a/')).toEqual(['x', 'b/']);
    expect(() => keys('c/', 'a/b/')).toThrow('The key "a/" is not under "a/b/".');
});
