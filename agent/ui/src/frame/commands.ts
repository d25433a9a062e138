import type { IconName } from '../part/Icon';
import { SECTIONS } from './sections';

/** A page or action that the search dialog offers in addition to cluster data. */
export interface Command {
    readonly name: string;
    readonly icon: IconName;
    /** Additional search keywords. */
    readonly words: string;
    /** A path relative to the datacenter. */
    readonly to: string;
}

const ACTIONS: readonly Command[] = [
    { name: 'New key', icon: 'plus', words: 'create kv value', to: 'kv/create' },
    { name: 'New token', icon: 'plus', words: 'create acl access', to: 'acls/tokens/create' },
    { name: 'New policy', icon: 'plus', words: 'create acl access rules', to: 'acls/policies/create' },
    { name: 'New role', icon: 'plus', words: 'create acl access', to: 'acls/roles/create' },
    { name: 'New intention', icon: 'plus', words: 'create mesh allow deny', to: 'intentions/create' },
    { name: 'Check connection', icon: 'mesh', words: 'mesh intention explain why', to: 'intentions/check' },
    { name: 'Check access', icon: 'access', words: 'acl permission denied access explain why', to: 'acls/why' },
];

const PAGES: readonly Command[] = [
    ...SECTIONS.map(({ name, icon, path }) => ({ name, icon, words: `page ${path}`, to: path })),
    { name: 'Proxies', icon: 'mesh', words: 'page mesh envoy sidecar', to: 'intentions/proxies' },
    { name: 'Policies', icon: 'access', words: 'page acl rules', to: 'acls/policies' },
    { name: 'Roles', icon: 'access', words: 'page acl', to: 'acls/roles' },
    { name: 'Auth methods', icon: 'access', words: 'page acl login', to: 'acls/auth-methods' },
];

/** Returns the pages and actions that match every word, starting with those whose name begins with the first word. */
export function commandsFor(text: string): readonly Command[] {
    const words = text.toLowerCase().split(/\s+/).filter(Boolean);
    const found = [...PAGES, ...ACTIONS].filter((command) => {
        const all = `${command.name} ${command.words}`.toLowerCase();
        return words.every((word) => all.includes(word));
    });
    const begins = (command: Command) => Number(command.name.toLowerCase().startsWith(words[0] ?? ''));
    return found.sort((a, b) => begins(b) - begins(a));
}
