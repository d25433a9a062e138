import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../api/syntax';
import { textOf } from '../../text/bytes';
import { formatToCheck, problemOf, problemsIn, rangeOf } from './syntaxProblems';

const at = (line: number, column: number) => ({ format: 'YAML', line, column, text: 'wrong' });

it('prefers the verdict of the agent, and checks JSON without one', () => {
    expect(problemOf(at(1, 2), 'json', '{}')).toEqual(at(1, 2));
    expect(problemOf('valid', 'json', 'DEBUG')).toBeUndefined();
    for (const verdict of ['skipped', 'unavailable'] as const) {
        expect(problemOf(verdict, 'json', '{\n"a" 1}')).toMatchObject({ format: 'JSON', line: 2, column: 5 });
        expect(problemOf(verdict, 'json', ' ')).toBeUndefined();
        expect(problemOf(verdict, 'yaml', 'a: [')).toBeUndefined();
    }
});

it.each([
    ['a: 1\nb: c: d\n', 2, 5, ':'],
    ['a: 1\na: 2\n', 2, 1, 'a:'],
    ['a:\n\tb: 1\n', 2, 1, '\tb:'],
    ['😀😀: x y', 1, 5, 'x'],
    ['\ufeffa: x y', 1, 4, 'x'],
    ['a: [1,\n\n', 3, 1, '[1,'],
    ['a: 1', 9, 9, '1'],
    ['', 1, 1, ''],
])('underlines %j at line %i, column %i', (text, line, column, marked) => {
    const range = rangeOf(text, at(line, column));
    expect(text.slice(range.at, range.end)).toBe(marked);
});

describe('checking many keys', () => {
    const write = (key: string, value: string) => ({ write: { key, value: btoa(value), flags: 0, index: 0 } });
    const run = async (values: Record<string, string>) => {
        const checked: string[] = [];
        const check = async (key: string, value: Uint8Array) => {
            checked.push(key);
            return textOf(value) === 'invalid' ? at(1, 1) : (textOf(value) as Verdict);
        };
        const changes = Object.entries(values).map(([key, value]) => write(key, value));
        const { problems, isComplete } = await problemsIn(
            [...changes, { remove: { key: 'old.yml', index: 1 } }],
            check,
            () => {},
        );
        return { checked, invalid: [...problems.keys()], isComplete };
    };

    it('checks the written keys with a known extension, also after a skipped one', async () => {
        const values = { 'a.yml': 'skipped', 'b.JSON': 'invalid', c: 'invalid', 'd.hcl': 'valid', 'e.yaml': 'invalid' };
        expect(await run(values)).toEqual({
            checked: ['a.yml', 'b.JSON', 'd.hcl', 'e.yaml'],
            invalid: ['b.JSON', 'e.yaml'],
            isComplete: true,
        });
    });

    it('gives up on an agent without the check', async () => {
        const values = Object.fromEntries(Array.from({ length: 50 }, (_, index) => [`${index}.yml`, 'unavailable']));
        expect(await run(values)).toEqual({ checked: ['0.yml', '1.yml', '2.yml'], invalid: [], isComplete: false });
    });
});

it.each([
    ['config/shop/data', 'yaml', 'yaml'],
    ['appsettings.json', 'jsonc', 'jsonc'],
    ['job.hcl', 'text', 'text'],
    ['a.properties', 'ini', undefined],
    ['logging.level.org.json', 'json', undefined],
    ['page.html', 'xml', undefined],
    ['motd', 'text', undefined],
] as const)('checks %s, shown as %s, as %s', (key, shown, checked) => {
    expect(formatToCheck(key, shown, 'x')).toBe(checked);
});
