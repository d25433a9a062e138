import type { JSX } from 'preact';
import { type Column, List } from '../../part/List';
import { Empty } from '../../part/Problem';
import { Search } from '../../part/Search';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { useParameter } from '../../route/router';
import { count } from '../../text/numbers';
import type { InstanceRow } from './instanceRows';
import { useRows } from './useRows';

interface TagCount {
    readonly tag: string;
    readonly instances: number;
}

/** Counts the instances that have each tag. Pure. */
export function tagCounts(rows: readonly InstanceRow[]): readonly TagCount[] {
    const counts = new Map<string, number>();
    for (const tag of rows.flatMap((row) => [...new Set(row.tags)])) {
        counts.set(tag, (counts.get(tag) ?? 0) + 1);
    }
    return [...counts].map(([tag, instances]) => ({ tag, instances }));
}

const byName = (a: TagCount, b: TagCount) => (a.tag < b.tag ? -1 : 1);
const ORDERS = {
    Name: byName,
    Instances: (a: TagCount, b: TagCount) => a.instances - b.instances || byName(a, b),
};

interface ServiceTagsProps {
    readonly service: string;
    readonly tags: readonly TagCount[];
    /** The service's instance count. */
    readonly total: number;
}

/** Lists a service's tags, each linking to the instances that have it. */
export function ServiceTags({ service, tags, total }: ServiceTagsProps): JSX.Element {
    const [filter] = useParameter('filter');
    const sort = useParameter('sort', 'Name:asc');
    const shown = useRows({ rows: tags, filter, propertiesOf, orders: ORDERS, sort: sort[0] });
    const columns: readonly Column<TagCount>[] = [
        {
            name: 'Tag',
            width: 'minmax(0, 1fr)',
            sort: 'Name',
            cell: ({ tag }) => (
                <span title={tag}>
                    <Visible text={tag} />
                </span>
            ),
        },
        {
            name: 'Instances',
            width: '120px',
            sort: 'Instances',
            onPhone: true,
            cell: ({ instances }) => (
                <>
                    {count(instances)} <span class="soft">of {count(total)}</span>
                </>
            ),
        },
    ];
    const to = ({ tag }: TagCount) =>
        `${pathOf('services', service, 'instances')}?filter=${encodeURIComponent(tagFilter(tag, tags))}`;
    if (tags.length === 0) {
        return <Empty title="No tags" />;
    }
    return (
        <>
            <Search hint="tags" shown={shown.length} total={tags.length} />
            {shown.length === 0 && <Empty title="No matching tags" />}
            {shown.length > 0 && (
                <List label="Tags" rows={shown} columns={columns} keyOf={keyOf} to={to} sort={sort} height={38} />
            )}
        </>
    );
}

/** Returns a filter that matches exactly this tag, even if other tags contain it. */
function tagFilter(tag: string, all: readonly TagCount[]): string {
    const isPart = all.some((other) => other.tag !== tag && other.tag.toLowerCase().includes(tag.toLowerCase()));
    const isWord = /^[\w.:=@-]+$/.test(tag);
    return isWord && !isPart ? `tag:${tag}` : `tag:/^${tag.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')}$/`;
}

const keyOf = ({ tag }: TagCount) => tag;
const propertiesOf = ({ tag }: TagCount) => ({ name: [tag], tag: [tag] });
