import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { CHANGES, HISTORY } from '../../api/history';
import { useOptional } from '../../api/optional';
import { collapseRepeats } from '../../api/repeats';
import { useHistory } from '../../api/useHistory';
import { useNow } from '../../part/useNow';
import { Visible } from '../../part/Visible';
import { Link, useDatacenter } from '../../route/router';
import { useSession } from '../../session/useSession';
import { clockTime, lengthOf } from '../../text/time';
import { actionOf, bylineOf, labelOf, rowKeyOf } from '../history/describe';
import { digestOf } from '../history/digest';
import { Message } from '../history/RecordLine';
import { Subject } from '../history/RecordRow';
import { RepeatCount } from '../history/RepeatCount';
import { WriteSubject } from '../history/WriteRow';
import { foldWrites } from '../history/writes';

const SHOWN = 5;
const POLL_SECONDS = 5;
const PAGE_SIZE = SHOWN * 4;
const DIGEST = digestOf('', true, SHOWN, { listedKeys: PAGE_SIZE });

/** The latest changes that the token can read. Shows nothing if there are none, or if history is unavailable. */
export function RecentChanges(): JSX.Element | null {
    const now = useNow();
    const own = useSession()?.accessor;
    const history = useHistory(
        withQuery(HISTORY, { kind: CHANGES, limit: PAGE_SIZE, collapse: true, dc: useDatacenter() }),
        true,
        POLL_SECONDS,
        DIGEST,
    );
    const value = useOptional(history);
    if (!value?.records.length) {
        return null;
    }
    const rows = foldWrites(collapseRepeats(value.records).map((record) => ({ record, folded: [] }))).slice(0, SHOWN);
    const cutAt = value.next === undefined ? undefined : value.records.at(-1)?.Index;
    return (
        <section class="overview-history">
            <div class="row">
                <h2>Recent changes</h2>
                <Link to="timeline?kind=changes" class="push">
                    All changes
                </Link>
            </div>
            <ul class="overview-list card" aria-label="Recent changes">
                {rows.map(({ record, folded }) => (
                    <li key={rowKeyOf(record)}>
                        <div class="row">
                            <span class="tag">{folded.length > 0 ? 'Keys' : labelOf(record)}</span>
                            <span class="history-text text">
                                {folded.length > 0 ? (
                                    <WriteSubject
                                        records={[record, ...folded]}
                                        isPartial={folded.length + 1 >= PAGE_SIZE || record.Index === cutAt}
                                    />
                                ) : (
                                    <>
                                        <Subject record={record} /> <Visible text={actionOf(record, own)} />
                                        <RepeatCount record={record} />
                                    </>
                                )}
                            </span>
                            <p class="soft text push" title={clockTime(record.Time)}>
                                <Visible
                                    text={[bylineOf(record, own), `${lengthOf(now - Date.parse(record.Time))} ago`]
                                        .filter(Boolean)
                                        .join(' · ')}
                                />
                            </p>
                        </div>
                        <Message record={record} />
                    </li>
                ))}
            </ul>
        </section>
    );
}
