import type { JSX } from 'preact';
import { MeshLater } from '../../part/MeshLater';
import { Page } from '../../part/Page';

/** Placeholders for Consul UI pages that need the service mesh. */
export function Intentions(): JSX.Element {
    return (
        <Page title="Intentions">
            <MeshLater what="Intentions" />
        </Page>
    );
}

export function Peers(): JSX.Element {
    return (
        <Page title="Peers">
            <MeshLater what="Peers" />
        </Page>
    );
}
