import { describe, expect, it } from 'vitest';
import { levelOf, pathAround, pathOfKey } from './keyPaths';

describe('key paths', () => {
    it.each([
        'a',
        'app/colour',
        'a/',
        '',
        'a b/ü',
        '100%',
        'a?b#c;d',
        '/a',
        'a//b',
        'a//',
        '../up',
        'a/..',
        './a',
        'a\\b',
    ])('preserve %j through URL normalization', (key) => {
        const { pathname } = new URL(pathOfKey(key) ?? '', 'http://agent');
        expect(pathname).not.toContain('//');
        expect(decodeURIComponent(pathname)).toBe(`/v1/kv/${key}`);
    });

    it.each(['.', '..', 'a\nb', '\u0000', 'a\u202e', 'a\u00a0'])('are undefined for %j', (key) => {
        expect(pathOfKey(key)).toBeUndefined();
    });

    it.each([
        ['..', '/v1/kv/'],
        ['a/b\nc', '/v1/kv/a/b'],
        ['..\n', '/v1/kv/'],
    ])('use a safe prefix of %j: %s', (key, path) => {
        expect(pathAround(key)).toBe(path);
    });
});

describe('levelOf', () => {
    it('lists each key and folder once', () => {
        const keys = ['a', 'a/', 'a/b', 'a/b/c', 'a/b/d', 'a/e', 'f'];
        expect(levelOf(keys, 'a/')).toEqual(['a/', 'a/b', 'a/b/', 'a/e']);
        expect(levelOf(keys, '')).toEqual(['a', 'a/', 'f']);
    });
});
