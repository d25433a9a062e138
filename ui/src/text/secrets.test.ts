import { expect, it } from 'vitest';
import { MASK, maskSecrets } from './secrets';
import cases from './secrets.cases.txt?raw';

it.each(cases.split('\n').filter((line) => /^\w/.test(line)))('%s', (line) => {
    const [verdict, key = '', value = ''] = line.split(' | ');
    const masked = maskSecrets(key, value.replaceAll('\\n', '\n'));
    expect(masked === undefined ? 'plain' : 'secret').toBe(verdict);
    expect(masked ?? '').not.toContain('hunter2');
});

it('keeps the rest of a document readable', () => {
    expect(maskSecrets('a', '{"password": "x", "port": 1}')).toBe(`{"password": "${MASK}", "port": 1}`);
    expect(maskSecrets('a', 'token: x\nport: 1')).toBe(`token: ${MASK}\nport: 1`);
    expect(maskSecrets('a', 'postgres://app:x@db/shop')).toBe(`postgres://app:${MASK}@db/shop`);
});
