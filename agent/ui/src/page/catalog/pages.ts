import type { ComponentType } from 'preact';
import { Instance } from './Instance';
import { Node } from './Node';
import { Nodes } from './Nodes';
import { Service } from './Service';
import { Services } from './Services';

/** Returns the service or node page for a path, or undefined if there is none. */
export function catalogPage([section, name = '', part, node = '']: readonly string[]): ComponentType | undefined {
    switch (section) {
        case 'services':
            return name === '' ? Services : part === 'instances' && node !== '' ? Instance : Service;
        case 'nodes':
            return name === '' ? Nodes : Node;
        default:
            return undefined;
    }
}
