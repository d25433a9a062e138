import { expect, it } from 'vitest';
import { placeOf } from './place';

it.each([
    ['10.0.0.7', 8080, '10.0.0.7:8080'],
    ['fd00::1', 80, '[fd00::1]:80'],
    ['fd00::1', 0, 'fd00::1'],
    ['db.internal', undefined, 'db.internal'],
])('%s %s', (address, port, expected) => {
    expect(placeOf(address, port)).toBe(expected);
});
