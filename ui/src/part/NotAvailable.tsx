import type { JSX } from 'preact';
import { Link } from '../route/router';
import { Empty } from './Problem';

/** A placeholder for pages of Consul's UI that Praetor lacks, so that bookmarks to them still work. */
export function NotAvailable({ what }: { what: string }): JSX.Element {
    return (
        <Empty title={`${what} are not available`}>
            <p>
                This version does not support them yet. <Link to="services">Go to Services</Link>
            </p>
        </Empty>
    );
}
