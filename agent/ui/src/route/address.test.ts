import { describe, expect, it } from 'vitest';
import { type KeyPlace, keyPath, parseKeyPlace, parsePlace, valuePath } from './address';

function comesBack(place: KeyPlace): KeyPlace {
    // Parse the URL as a browser would, which removes segments such as "..".
    const url = new URL(keyPath(place), 'http://agent/ui/dc1/');
    const { segments } = parsePlace(url.pathname.slice('/ui/'.length));
    expect(url.pathname).not.toMatch(/\/\/|%[01]|%E2%80/);
    return parseKeyPlace(segments.slice(1), url.searchParams.get('key'));
}

describe('the settings URL', () => {
    it.each(['settings', 'settings/'])('%s has no datacenter', (path) => {
        expect(parsePlace(path)).toEqual({ datacenter: '', segments: ['settings'] });
    });
    it('does not shadow a datacenter named settings', () => {
        expect(parsePlace('settings/services')).toEqual({ datacenter: 'settings', segments: ['services'] });
    });
});

describe('key URLs', () => {
    const keys = [
        'a',
        'app/colour',
        'a b/ü',
        'x/edit',
        'create',
        'a//b',
        '/a',
        '../up',
        'a/./b',
        '100%',
        'a?b#c',
        'a/..',
        'a\u0001/\n',
        'gpj.\u202eexe',
    ];
    it.each(keys)('round-trip the editor of %s', (key) => {
        expect(comesBack({ action: 'edit', key })).toEqual({ action: 'edit', key });
    });
    it.each(['', ...keys.map((key) => `${key}/`)])('round-trip the folder %s', (key) => {
        expect(comesBack({ action: 'folder', key })).toEqual({ action: 'folder', key });
        expect(comesBack({ action: 'create', key })).toEqual({ action: 'create', key });
    });
    it.each(keys)('show the value of %s in its folder', (key) => {
        const url = new URL(valuePath(key), 'http://agent/ui/dc1/');
        const { segments } = parsePlace(url.pathname.slice('/ui/'.length));
        const { action, key: folder } = parseKeyPlace(segments.slice(1), url.searchParams.get('key'));
        expect([action, folder + key.split('/').at(-1)]).toEqual(['folder', key]);
        expect(url.searchParams.get('selected')).toBe(key);
    });
    it('match Consul UI bookmarks', () => {
        expect(keyPath({ action: 'folder', key: 'app/' })).toBe('kv/app/');
        expect(keyPath({ action: 'edit', key: 'app/colour' })).toBe('kv/app/colour/edit');
        expect(keyPath({ action: 'create', key: '' })).toBe('kv/create');
    });
});
