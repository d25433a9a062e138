import { expect, it } from 'vitest';
import { hexLines } from './hex';

it('shows offsets, bytes and characters', () => {
    const bytes = new Uint8Array([0, 1, 0x41, 0x7e, 0xff, 0x20]);
    expect(hexLines(bytes, 4, 0, 9)).toBe('000000  00 01 41 7e  ··A~\n000004  ff 20        · ');
    expect(hexLines(bytes, 4, 1, 2)).toBe('000004  ff 20        · ');
    expect(hexLines(new Uint8Array(), 4, 0, 9)).toBe('');
});
