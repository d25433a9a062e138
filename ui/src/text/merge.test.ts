import { describe, expect, it } from 'vitest';
import { compareVersions, mergedText } from './merge';
import { seededRandom } from './seededRandom';

function parts(base: string, theirs: string, mine: string): string[] {
    return compareVersions([...base], [...theirs], [...mine]).map(
        (part) => `${part.by} ${part.theirs.join('')}|${part.mine.join('')}`,
    );
}

describe('a three-way merge', () => {
    it.each([
        ['abc', 'abc', 'abc', ['nobody abc|abc']],
        ['abc', 'aXc', 'abc', ['nobody a|a', 'theirs X|b', 'nobody c|c']],
        ['abc', 'abc', 'aXc', ['nobody a|a', 'mine b|X', 'nobody c|c']],
        ['abcde', 'Xbcde', 'abcdY', ['theirs X|a', 'nobody bcd|bcd', 'mine e|Y']],
        ['abc', 'aXc', 'aYc', ['nobody a|a', 'both X|Y', 'nobody c|c']],
        ['abc', 'aXc', 'aXc', ['nobody a|a', 'nobody X|X', 'nobody c|c']],
        ['ab', 'aXb', 'aYb', ['nobody a|a', 'both X|Y', 'nobody b|b']],
        ['abcd', 'aXd', 'abYd', ['nobody a|a', 'both X|bY', 'nobody d|d']],
        ['', 'X', '', ['theirs X|']],
        ['abc', '', 'abc', ['theirs |abc']],
    ])('of base %j with %j and %j', (base, theirs, mine, expected) => {
        expect(parts(base, theirs, mine)).toEqual(expected);
    });

    it('can reconstruct both versions and never loses a one-sided change', () => {
        const fraction = seededRandom();
        const random = (limit: number) => Math.floor(fraction() * limit);
        for (let round = 0; round < 500; round++) {
            const lines = () => Array.from({ length: random(10) }, () => String(random(4)));
            const [base, theirs, mine] = [lines(), lines(), lines()];
            const found = compareVersions(base, theirs, mine);
            expect(mergedText(found, () => true)).toBe(theirs.join('\n'));
            expect(mergedText(found, () => false)).toBe(mine.join('\n'));
            const alone = compareVersions(base, theirs, base);
            expect(mergedText(alone, ({ by }) => by === 'theirs')).toBe(theirs.join('\n'));
            expect(alone.some(({ by }) => by === 'both' || by === 'mine')).toBe(false);
        }
    });
});
