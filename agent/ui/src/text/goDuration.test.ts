import { expect, it } from 'vitest';
import { goDuration } from './goDuration';

it.each([
    ['8h', '8h'],
    ['7d', '168h'],
    ['1.5d', '36h'],
    ['1d 30m', '24h30m'],
])('%s is %s', (text, duration) => {
    expect(goDuration(text)).toBe(duration);
});
