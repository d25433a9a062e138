import { expect, test } from 'vitest';
import { deciding, describeMatch, findIntention, involves } from './intentions';

const peered = { SourceName: 'web', SourcePeer: 'east', DestinationName: 'db', Precedence: 9 };
const fromWeb = { SourceName: 'web', DestinationName: '*', Precedence: 6, ID: 'some-id' };
const toDb = { SourceName: '*', DestinationName: 'db', Precedence: 8 };
const exact = { SourceName: 'api', DestinationName: 'db', Precedence: 9 };
const all = [peered, fromWeb, toDb, exact];

test('the local intention with the highest precedence decides', () => {
    expect(deciding(all, 'web', 'db')).toBe(toDb);
    expect(deciding(all, 'api', 'db')).toBe(exact);
    expect(deciding(all, 'web', 'api')).toBe(fromWeb);
    expect(deciding(all, 'api', 'web')).toBeUndefined();
    expect(all.filter((each) => involves(each, 'web'))).toEqual([fromWeb, toDb]);
});

test("links from Consul's UI find their intention", () => {
    expect(findIntention(all, 'some-id', '')).toBe(fromWeb);
    expect(findIntention(all, 'default:default:api:default:default:db', '')).toBe(exact);
    expect(findIntention(all, 'web', 'db')).toBeUndefined();
});

test('a match is described with all of its conditions', () => {
    expect(describeMatch({ PathPrefix: '/' })).toBe('All requests');
    expect(
        describeMatch({
            Methods: ['GET', 'HEAD'],
            PathExact: '/a',
            Header: [{ Name: 'x', Suffix: 'y', Invert: true }],
        }),
    ).toBe('GET or HEAD, path is /a, not (header x ends with y)');
});
