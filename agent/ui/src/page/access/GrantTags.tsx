import type { JSX } from 'preact';
import { Tags } from '../../part/Tags';
import { type Grant, grantText } from './grants';

/** A one-line summary of grants. */
export function GrantTags({ grants }: { grants: readonly Grant[] }): JSX.Element {
    return grants.length === 0 ? <span class="soft">None</span> : <Tags tags={grants.map(grantText)} room={40} />;
}
