import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { ACL_KINDS, CHANGES } from '../../api/history';
import { Page } from '../../part/Page';
import { Choice, Search } from '../../part/Search';
import { useParameter } from '../../route/router';
import { toRead, toReadInstances } from '../../session/permissions';
import { HistoryList, RepeatsChoice } from './HistoryList';
import { localInputValue, parseFilter, parsePoint } from './timelineQuery';

/** The values of the `kind` parameter, their labels and the record kinds that they select. */
const KINDS = [
    ['', 'All events', `${CHANGES},check,leader`],
    ['changes', 'Changes', CHANGES],
    ['health', 'Health transitions', 'check'],
    ['leader', 'Leader changes', 'leader'],
    ['keys', 'Keys', 'key'],
    ['trials', 'Canary trials', 'trial'],
    ['catalog', 'Services and nodes', 'node,service,maintenance'],
    ['config', 'Config entries', 'config'],
    ['acl', 'ACLs', `${ACL_KINDS}`],
] as const;

const RANGES = [
    ['', 'Any time'],
    ['15m', 'Last 15 minutes'],
    ['1h', 'Last hour'],
    ['24h', 'Last 24 hours'],
] as const;

const CUSTOM = 'custom';

/** Changes, health transitions and leader changes in one list. */
export function Timeline(): JSX.Element {
    const [filter] = useParameter('filter');
    const [kind] = useParameter('kind');
    const [sinceText, setSince] = useParameter('since');
    const [untilText, setUntil] = useParameter('until');
    const { prefix, node, rest } = parseFilter(filter);
    const { since, until, isPast } = useMemo(() => {
        const now = Date.now();
        const end = parsePoint(untilText, now);
        return { since: parsePoint(sinceText, now), until: end, isPast: end !== undefined && end + 999 < now };
    }, [sinceText, untilText]);
    const isCustom = untilText !== '' || !RANGES.some(([value]) => value === sinceText);
    const chooseRange = (value: string) => {
        setUntil('');
        setSince(value === CUSTOM ? new Date(since ?? Date.now() - 3_600_000).toISOString() : value);
    };
    return (
        <Page title="Timeline">
            <Search hint="by name, folder/, node:web1, author:ci, -excluded">
                <Choice name="Kind" parameter="kind" options={KINDS.map(([value, name]) => [value, name])} />
                <select
                    class="input search-choice"
                    aria-label="Time range"
                    value={isCustom ? CUSTOM : sinceText}
                    onChange={(event) => chooseRange(event.currentTarget.value)}
                >
                    {[...RANGES, [CUSTOM, 'Custom range']].map(([value, name]) => (
                        <option key={value} value={value}>
                            {name}
                        </option>
                    ))}
                </select>
                <RepeatsChoice />
            </Search>
            {isCustom && (
                <div class="history-range row">
                    <TimeField name="From" time={since} onChange={setSince} />
                    <TimeField name="To" time={until} onChange={setUntil} />
                </div>
            )}
            <HistoryList
                selection={{ kind: (KINDS.find(([value]) => value === kind) ?? KINDS[0])[2], prefix, node }}
                reads={[...toReadInstances(), toRead('key', prefix)]}
                since={since}
                // Include the whole second that the field shows. Servers reject a time in the future.
                until={isPast ? (until ?? 0) + 999 : undefined}
                filter={rest}
            />
        </Page>
    );
}

interface TimeFieldProps {
    readonly name: string;
    readonly time: number | undefined;
    readonly onChange: (time: string) => void;
}

/** Shows local time and reports UTC, so that a link means the same in every time zone. */
function TimeField({ name, time, onChange }: TimeFieldProps): JSX.Element {
    return (
        <label class="row">
            {name}
            <input
                class="input"
                type="datetime-local"
                step={1}
                max="9999-12-31T23:59:59"
                value={time === undefined ? '' : localInputValue(time)}
                onChange={({ currentTarget: { value, validity } }) => {
                    // A partly typed time has an empty value too.
                    if (!validity.badInput) {
                        onChange(value && new Date(value).toISOString());
                    }
                }}
            />
        </label>
    );
}
