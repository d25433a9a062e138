import { describe, expect, it } from 'vitest';
import { filterOf } from './match';

const WEB = { name: ['web'], tag: ['blue', 'v2'], address: ['10.0.0.7:8080'], 'meta.team': ['shop'] };

describe('the list filter', () => {
    it.each([
        ['', true],
        ['web', true],
        ['WEB blue', true],
        ['web green', false],
        ['tag:blue', true],
        ['tag:web', false],
        ['-tag:green', true],
        ['-blue', false],
        ['10.0.0.7:8080', true],
        ['meta.team:shop', true],
        ['meta.owner:shop', false],
        ['-meta.owner:shop', true],
        ['/^w.b$/', true],
        ['/^e/', false],
        ['/(/', false],
        ['"v2"', true],
    ])('%s', (filter, expected) => {
        expect(filterOf(filter)(WEB)).toBe(expected);
    });
});
