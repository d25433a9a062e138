import type { HttpMatch, Intention, NamedMatch } from '../../api/mesh';
import { pathOf } from '../../route/address';

export const ALL = '*';

export const PATH_KINDS = { PathPrefix: 'starts with', PathExact: 'is', PathRegex: 'matches' } as const;

export const VALUE_KINDS = {
    Exact: 'is',
    Prefix: 'starts with',
    Suffix: 'ends with',
    Contains: 'contains',
    Regex: 'matches',
    Present: 'is present',
} as const;

/** Returns the first of the keys that has a value in the match. An empty string counts, because it is being edited. */
export function kindOf<Kind extends string>(
    kinds: Record<Kind, string>,
    match: Partial<Record<NoInfer<Kind>, unknown>>,
): Kind | undefined {
    return (Object.keys(kinds) as Kind[]).find((kind) => match[kind] !== undefined);
}

export const serviceLabel = (name: string) => (name === ALL ? 'All services (*)' : name);

export const intentionPath = ({ SourceName, DestinationName }: Pick<Intention, 'SourceName' | 'DestinationName'>) =>
    pathOf('intentions', SourceName, DestinationName);

const covers = (written: string, service: string) => written === ALL || written === service;

/** Whether an intention can apply to connections from or to a service. */
export function involves(intention: Intention, service: string): boolean {
    return (
        covers(intention.DestinationName, service) || (!intention.SourcePeer && covers(intention.SourceName, service))
    );
}

/** Returns the intention that applies to a connection between local services. */
export function deciding(all: readonly Intention[], source: string, destination: string): Intention | undefined {
    return all
        .filter(
            (each) => !each.SourcePeer && covers(each.SourceName, source) && covers(each.DestinationName, destination),
        )
        .sort((a, b) => b.Precedence - a.Precedence)[0];
}

/**
 * Finds the intention for the path segments after `intentions`: a source and a destination, or, as in Consul's UI, an
 * ID or `partition:namespace:source:partition:namespace:destination`.
 */
export function findIntention(all: readonly Intention[], first: string, second: string): Intention | undefined {
    const parts = first.split(':');
    const [source, destination] = second === '' ? [parts[parts.length / 2 - 1], parts.at(-1)] : [first, second];
    return all.find(
        (each) =>
            (second === '' && each.ID === first) ||
            (!each.SourcePeer && each.SourceName === source && each.DestinationName === destination),
    );
}

/** Describes the requests that match, such as "GET, path starts with /admin". */
export function describeMatch(match: HttpMatch = {}): string {
    const path = kindOf(PATH_KINDS, match);
    const parts = [
        match.Methods?.join(' or '),
        path && !(path === 'PathPrefix' && match.PathPrefix === '/') && `path ${PATH_KINDS[path]} ${match[path]}`,
        ...(match.Header ?? []).map((header) => describeNamed('header', header)),
        ...(match.QueryParam ?? []).map((parameter) => describeNamed('parameter', parameter)),
    ];
    return parts.filter(Boolean).join(', ') || 'All requests';
}

function describeNamed(what: string, match: NamedMatch): string {
    const kind = kindOf(VALUE_KINDS, match) ?? 'Present';
    const text = `${what} ${match.Name} ${VALUE_KINDS[kind]}${kind === 'Present' ? '' : ` ${match[kind]}`}`;
    return match.Invert ? `not (${text})` : text;
}
