import type { JSX } from 'preact';
import { type Column, List } from '../../part/List';
import { Status } from '../../part/Status';
import { useNarrow } from '../../part/useNarrow';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { causeOf, gistOf } from '../../text/checks';
import { count } from '../../text/figures';
import { Lasting, useCause } from './Lasting';
import type { Trouble } from './troubles';
import './catalog.css';

/** Lists the services and nodes that are not passing, with their causes. */
export function TroubleList({ troubles }: { troubles: readonly Trouble[] }): JSX.Element {
    const isNarrow = useNarrow();
    return (
        <List
            label="Not passing"
            rows={troubles}
            columns={columnsOf(isNarrow)}
            keyOf={keyOf}
            to={addressOfTrouble}
            height={60}
            heightOnPhone={84}
        />
    );
}

const keyOf = (trouble: Trouble) => `${trouble.kind} ${trouble.name}`;

function addressOfTrouble({ kind, name }: Trouble): string {
    return kind === 'node' ? pathOf('nodes', name) : pathOf('services', name, 'instances');
}

function columnsOf(isNarrow: boolean): readonly Column<Trouble>[] {
    return [
        {
            name: 'Name',
            width: 'minmax(0, 2fr)',
            cell: (trouble) => (
                <>
                    <span title={trouble.name}>
                        <Visible text={trouble.name} />
                    </span>
                    <span class="line soft">{extentOf(trouble)}</span>
                    <span class="line on-phone soft cut">
                        <Visible text={textOf(trouble)} />
                    </span>
                </>
            ),
        },
        {
            name: 'Cause',
            width: isNarrow ? '124px' : 'minmax(0, 3fr)',
            onPhone: true,
            cell: (trouble) => <Why trouble={trouble} />,
        },
    ];
}

function Why({ trouble }: { trouble: Trouble }): JSX.Element {
    const cause = useCause(trouble.cause);
    return (
        <>
            <Status health={trouble.health} />
            <Lasting cause={cause} />
            <span class="line off-phone soft cut" title={trouble.cause?.Output}>
                <Visible text={textOf(trouble, cause?.Cure)} />
            </span>
        </>
    );
}

function textOf({ kind, cause }: Trouble, cure?: string): string {
    return cause === undefined ? '' : kind === 'node' ? gistOf(cause) : causeOf(cause, cure);
}

/** Describes the impact. */
function extentOf({ kind, concerned, total }: Trouble): string {
    if (kind === 'node') {
        const services = concerned === 1 ? '1 service' : `${count(concerned)} services`;
        return concerned === 0 ? 'Node' : `Node running ${services}`;
    }
    if (total === undefined) {
        return `Service, ${concerned === 1 ? '1 instance' : `${count(concerned)} instances`} not passing`;
    }
    if (total === 1) {
        return 'Service, 0 of 1 instance passing';
    }
    const passing = Math.max(0, total - concerned);
    return `Service, ${count(passing)} of ${count(total)} instances passing`;
}
