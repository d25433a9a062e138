import { describe, expect, it } from 'vitest';
import { blocksOf, cutTokens } from './diffRows';

const lines = (count: number) => Array.from({ length: count }, (_, index) => `line ${index}`);

describe('diff rows', () => {
    it('fold lines that are far from any change', () => {
        const old = lines(30);
        const next = old.with(15, 'line XV').toSpliced(20, 0, 'more');
        const blocks = blocksOf(old, next);
        expect(blocks.map(({ rows, isFolded }) => [rows.length, isFolded])).toEqual([
            [12, true],
            [3, false],
            [1, false],
            [4, false],
            [1, false],
            [3, false],
            [7, true],
        ]);
        expect(blocks[2]?.rows[0]).toEqual({
            old: { index: 15, spans: [[5, 7]] },
            next: { index: 15, spans: [[5, 7]] },
            isChanged: true,
        });
        expect(blocks[4]?.rows[0]).toEqual({ old: undefined, next: { index: 20, spans: [] }, isChanged: true });
        expect(blocks.at(-1)?.rows.at(-1)).toMatchObject({ old: { index: 29 }, next: { index: 30 } });
    });

    it('contain each line of both sides once', () => {
        const old = ['a', 'b', 'c', 'd'];
        const next = ['b', 'x', 'y', 'd', 'e'];
        const rows = blocksOf(old, next).flatMap((block) => block.rows);
        expect(rows.flatMap((row) => row.old?.index ?? [])).toEqual([0, 1, 2, 3]);
        expect(rows.flatMap((row) => row.next?.index ?? [])).toEqual([0, 1, 2, 3, 4]);
    });
});

it('splits tokens at change boundaries', () => {
    const tokens = [{ text: 'port' }, { text: ' = ' }, { text: '8080', kind: 'number' as const }];
    const pieces = cutTokens(tokens, [
        [2, 5],
        [7, 9],
    ]);
    expect(pieces.map(({ text, isChanged }) => (isChanged ? `[${text}]` : text))).toEqual([
        'po',
        '[rt]',
        '[ ]',
        '= ',
        '[80]',
        '80',
    ]);
});
