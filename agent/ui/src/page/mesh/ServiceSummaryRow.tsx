import type { ComponentChildren, JSX } from 'preact';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { Link } from '../../route/router';
import { counted } from '../../text/numbers';
import type { ServiceRow } from '../catalog/serviceRows';

interface ServiceSummaryRowProps {
    readonly name: string;
    /** Undefined if the service is not registered or not loaded yet. */
    readonly row: ServiceRow | undefined;
    readonly instances: number;
    /** The path that the name links to. */
    readonly to: string;

    readonly children?: ComponentChildren;
}

/** A list item with a service's health, name and number of instances. */
export function ServiceSummaryRow({ name, row, instances, to, children }: ServiceSummaryRowProps): JSX.Element {
    return (
        <li class="row">
            <Status bare health={row?.state ?? 'unknown'} />
            <Link to={to}>
                <Visible text={name} />
            </Link>
            <span class="soft">{counted(instances, 'instance')}</span>
            {children}
        </li>
    );
}
