import { describe, expect, it } from 'vitest';
import type { KeyPair } from '../api/records';
import { bytesOf } from './bytes';
import { exportFileOf, parseExportFile } from './keyFile';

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
        ['[null]', 'Entry 1 is not an object.'],
        ['[{"key":"a"},{"value":""}]', 'Entry 2 has no key.'],
        ['[{"key":"a","flags":-1}]', 'The flags of "a" must be an unsigned 64-bit integer.'],
        ['[{"key":"a","flags":18446744073709551616}]', 'must be an unsigned 64-bit integer.'],
        ['[{"key":"a","value":8080}]', 'The value of "a" must be a base64 string, not 8080.'],
        ['[{"key":"a","value":true}]', 'The value of "a" must be a base64 string, not true.'],
        ['[{"key":"a","value":"on"}]', 'The value of "a" is not valid base64.'],
        ['[{"key":"a","value":"?"}]', 'The value of "a" is not valid base64.'],
    ])('reports the error in %s', (text, error) => {
        expect(() => parseExportFile(bytesOf(text))).toThrow(error);
    });
});
