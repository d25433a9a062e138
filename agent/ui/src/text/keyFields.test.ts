import { expect, it } from 'vitest';
import { flagsError, nameError } from './keyFields';
import { parseExportFile } from './keyFile';
import { seededRandom } from './seededRandom';

it('accepts exactly the names that an export and import keep', () => {
    const next = seededRandom();
    const imported = (key: string) => {
        try {
            return parseExportFile(new TextEncoder().encode(JSON.stringify([{ key }])))[0]?.key;
        } catch {
            return undefined;
        }
    };
    for (let round = 0; round < 2000; round++) {
        const name = Array.from({ length: 1 + next() * 6 }, () => 'aü ./'[Math.floor(next() * 5)]).join('');
        // An import keeps dots at the start, but a URL does not.
        const isKept = imported(name) === name && !/^\.{1,2}(\/|$)/.test(name);
        expect(nameError(name) === undefined, name).toBe(isKept);
    }
    expect(nameError('a\u200b')).toContain('invisible');
});

it('accepts only unsigned 64-bit flags', () => {
    expect(['0', '7', '18446744073709551615'].filter(flagsError)).toEqual([]);
    const invalid = ['', '007', '-1', '1.0', '1e3', ' 1', '18446744073709551616', '1,"Verb":"delete"'];
    expect(invalid.filter(flagsError)).toEqual(invalid);
});
