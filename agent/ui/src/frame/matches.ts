import { keyPath, pathOf, valuePath } from '../route/address';

/** A result from /v1/praetor/search. */
export interface Match {
    readonly Kind: 'key' | 'value' | 'service' | 'node' | 'instance' | 'session';
    readonly Name: string;
    readonly Node?: string;
    readonly ID?: string;
    /** The matching excerpt of a value, or the address of an instance. */
    readonly Text?: string;
}

/** Returns the path of the page for a search result. */
export function pathOfMatch(match: Match): string {
    switch (match.Kind) {
        case 'key':
        case 'value':
            return match.Name.endsWith('/') ? keyPath({ action: 'folder', key: match.Name }) : valuePath(match.Name);
        case 'service':
            return `${pathOf('services', match.Name)}/instances`;
        case 'instance':
            return `${pathOf('services', match.Name, 'instances', match.Node ?? '', match.ID ?? '')}/health-checks`;
        case 'node':
            return `${pathOf('nodes', match.Name)}/health-checks`;
        case 'session':
            return `${pathOf('nodes', match.Node ?? '')}/lock-sessions`;
    }
}
