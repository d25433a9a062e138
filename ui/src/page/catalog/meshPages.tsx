import type { JSX } from 'preact';
import { MeshPlaceholder } from '../../part/MeshPlaceholder';
import { Page } from '../../part/Page';

/** Placeholders for Consul UI pages that need the service mesh. */
export function Intentions(): JSX.Element {
    return (
        <Page title="Intentions">
            <MeshPlaceholder what="Intentions" />
        </Page>
    );
}

export function Peers(): JSX.Element {
    return (
        <Page title="Peers">
            <MeshPlaceholder what="Peers" />
        </Page>
    );
}
