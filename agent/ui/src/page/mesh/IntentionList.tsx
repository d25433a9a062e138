import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import type { Intention } from '../../api/mesh';
import { Action } from '../../part/Action';
import { Icon } from '../../part/Icon';
import { type Column, List } from '../../part/List';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Search } from '../../part/Search';
import { Visible } from '../../part/Visible';
import { useParameter } from '../../route/router';
import { toRead, toWriteAny } from '../../session/permissions';
import { filterOf } from '../../text/match';
import { PartialResults } from '../catalog/PartialResults';
import { Decision } from './Decision';
import { describeMatch, intentionPath, involves, serviceLabel } from './intentions';
import { useIntentions } from './useIntentions';

const summary = (row: Intention) =>
    row.Description || (row.Permissions ?? []).map((each) => `${each.Action}: ${describeMatch(each.HTTP)}`).join('; ');

const COLUMNS: readonly Column<Intention>[] = [
    {
        name: 'Source',
        width: 'minmax(0, 2fr)',
        cell: (row) => (
            <Visible text={serviceLabel(row.SourceName) + (row.SourcePeer ? ` (peer ${row.SourcePeer})` : '')} />
        ),
    },
    {
        name: 'Destination',
        width: 'minmax(0, 2fr)',
        onPhone: true,
        cell: (row) => <Visible text={serviceLabel(row.DestinationName)} />,
    },
    { name: 'Action', width: '130px', onPhone: true, cell: (row) => <Decision action={row.Action} /> },
    { name: 'Details', width: 'minmax(0, 4fr)', cell: (row) => <Visible text={summary(row)} /> },
];

const keyOf = (row: Intention) => JSON.stringify([row.SourcePeer, row.SourceName, row.DestinationName]);

/** The API cannot edit an intention whose source is in a peer. */
const to = (row: Intention) => (row.SourcePeer ? undefined : intentionPath(row));

const propertiesOf = (row: Intention) => ({
    source: [row.SourceName],
    destination: [row.DestinationName],
    action: [row.Action ?? 'per request'],
    details: [summary(row)],
});

/** Lists all intentions, or those that can apply to a service, in order of precedence. */
export function IntentionList({ service }: { service?: string }): JSX.Element {
    const { value, error, isFiltered } = useIntentions();
    const [filter] = useParameter('filter');
    const all = useMemo(() => (value ?? []).filter((row) => !service || involves(row, service)), [value, service]);
    const rows = useMemo(() => {
        const matches = filterOf(filter);
        return all.filter((row) => matches(propertiesOf(row)));
    }, [all, filter]);
    if (value === undefined) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    return (
        <>
            {error && <Problem error={error} />}
            <Search hint="by name, source:web, action:deny" shown={rows.length} total={all.length}>
                <Action
                    needs={toWriteAny('intention')}
                    to={withQuery('intentions/create', { destination: service })}
                    class="button main"
                >
                    <Icon name="plus" size={16} />
                    New intention
                </Action>
            </Search>
            {all.length === 0 && (
                <Empty title="No intentions" reads={[toRead('intention', service)]} isFiltered={isFiltered}>
                    An intention allows or denies connections between two services. Without one, the default policy
                    applies.
                </Empty>
            )}
            {all.length > 0 && isFiltered && <PartialResults what="intentions" />}
            {all.length > 0 && rows.length === 0 && <Empty title="No matches" />}
            {rows.length > 0 && <List label="intentions" rows={rows} columns={COLUMNS} keyOf={keyOf} to={to} />}
        </>
    );
}
