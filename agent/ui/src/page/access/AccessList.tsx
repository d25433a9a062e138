import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import { Action } from '../../part/Action';
import { Icon } from '../../part/Icon';
import { type Column, List } from '../../part/List';
import { Empty, Loading } from '../../part/Problem';
import { Search } from '../../part/Search';
import { useDatacenter, useParameter } from '../../route/router';
import { toWrite } from '../../session/permissions';
import { filterOf, type Properties } from '../../text/match';
import { AccessPage, type AccessTab } from './AccessPage';

interface AccessListProps<Row> {
    readonly tab: AccessTab;
    /** The list endpoint. */
    readonly path: string;
    readonly columns: readonly Column<Row>[];
    readonly keyOf: (row: Row) => string;
    readonly to: (row: Row) => string;
    readonly propertiesOf: (row: Row) => Properties;
    /** Ascending comparators by their name in the `sort` parameter. The first is the default. */
    readonly orders: Readonly<Record<string, (a: Row, b: Row) => number>>;
    /** The hint in the search field. */
    readonly hint: string;
    /** The label of the create button. Omit it if the UI cannot create this kind of object. */
    readonly create?: string;
    /** An additional row filter. Must be stable across renders. */
    readonly isWanted?: (row: Row) => boolean;
    /** Filter controls next to the search field. */
    readonly choices?: ComponentChildren;
    /** Explains this kind of object when the list is empty. */
    readonly children: ComponentChildren;
}

/** Lists all ACL objects of one kind. */
export function AccessList<Row>(props: AccessListProps<Row>): JSX.Element {
    const { tab, path, propertiesOf, orders, isWanted, create, children } = props;
    const datacenter = useDatacenter();
    const { value, error } = useLive<readonly Row[]>(withQuery(path, { dc: datacenter }));
    const [filter] = useParameter('filter');
    const sort = useParameter('sort', `${Object.keys(orders)[0]}:asc`);
    const rows = useMemo(() => {
        const matches = filterOf(filter);
        const [name = '', direction] = sort[0].split(':');
        const order = orders[name] ?? Object.values(orders)[0];
        const found = (value ?? []).filter((row) => (isWanted?.(row) ?? true) && matches(propertiesOf(row)));
        return found.sort(direction === 'desc' && order ? (a, b) => order(b, a) : order);
    }, [value, filter, propertiesOf, orders, isWanted, sort[0]]);
    const button = create !== undefined && (
        <Action needs={toWrite('acl')} to={`acls/${tab}/create`} class="button main">
            <Icon name="plus" size={16} />
            {create}
        </Action>
    );
    return (
        <AccessPage tab={tab} actions={button} error={error}>
            {value !== undefined && value.length > 0 && (
                <Search hint={props.hint} shown={rows.length} total={value.length}>
                    {props.choices}
                </Search>
            )}
            {value === undefined && !error && <Loading />}
            {value?.length === 0 && <Empty title="Nothing here yet">{children}</Empty>}
            {value !== undefined && value.length > 0 && rows.length === 0 && <Empty title="No matches" />}
            {rows.length > 0 && (
                <List label={tab} rows={rows} columns={props.columns} keyOf={props.keyOf} to={props.to} sort={sort} />
            )}
        </AccessPage>
    );
}
