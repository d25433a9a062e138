import type { ComponentType } from 'preact';
import { Keys } from './Keys';

/** Returns the key/value page for a path, or undefined if there is none. */
export function keysPage([section]: readonly string[]): ComponentType | undefined {
    return section === 'kv' ? Keys : undefined;
}
