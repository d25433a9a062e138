import type { JSX } from 'preact';
import { Link } from '../route/router';
import { Empty } from './Problem';

/** A placeholder for service mesh pages, so that bookmarks to them still work. */
export function MeshPlaceholder({ what }: { what: string }): JSX.Element {
    return (
        <Empty title={`${what} require the service mesh`}>
            <p>
                This version does not include a service mesh yet. <Link to="services">Go to Services</Link>
            </p>
        </Empty>
    );
}
