import { describe, expect, it } from 'vitest';
import { quote, splitFilter } from './serverFilter';

const has = (name: string, pattern: string) =>
    `Service.Meta contains ${name} and Service.Meta[${name}] matches "(?i)${pattern}"`;

describe('server-side filters', () => {
    it.each([
        ['web tag:blue', undefined, 'web tag:blue'],
        ['meta.team:shop', `(${has('"team"', 'shop')})`, ''],
        ['web meta.team:shop -green', `(${has('"team"', 'shop')})`, 'web -green'],
        ['-meta.team:shop', `not (${has('"team"', 'shop')})`, ''],
        ['meta.version:1.2', `(${has('"version"', '1\\\\.2')})`, ''],
        ['meta.version:/^1[.]/', `(${has('"version"', '^1[.]')})`, ''],
        ['meta.version:/(/', `(${has('"version"', '\\\\(')})`, ''],
        ['meta.a:x meta.b:"y z"', `(${has('"a"', 'x')}) and (${has('"b"', 'y z')})`, ''],
    ])('%s', (filter, serverExpression, rest) => {
        expect(splitFilter(filter, 'Service.Meta')).toEqual({ serverExpression, rest });
    });

    it('escapes quotes inside values', () => {
        expect(quote('a"b\\c\n')).toBe('"a\\x22b\\\\c\\n"');
    });
});
