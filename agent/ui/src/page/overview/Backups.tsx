import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useOptional } from '../../api/optional';
import { usePolled } from '../../api/usePolled';
import { Status } from '../../part/Status';
import { useNow } from '../../part/useNow';
import { Visible } from '../../part/Visible';
import { useDatacenter } from '../../route/router';
import { clockTime, lengthOf } from '../../text/time';
import type { Finding } from './Doctor';

/** The state of one destination: /v1/praetor/backup. */
interface Backup {
    readonly Destination: string;
    readonly LastSuccess: string | null;
    readonly LastError: string;
}

/** The destinations of scheduled snapshots. Only doctor's `backup` finding tells which of them are overdue. */
export function Backups({ finding }: { finding: Finding | undefined }): JSX.Element | null {
    const dc = useDatacenter();
    const now = useNow();
    const value = useOptional(usePolled<readonly Backup[]>(withQuery('/v1/praetor/backup', { dc, stale: true }), 10));
    if (!value?.length) {
        return null;
    }
    const isOverdue = ({ Destination }: Backup) =>
        finding?.Level === 'warn' && finding.Message.includes(` ${Destination} `);
    const isChecked = finding?.Level === 'ok' || value.some(isOverdue);
    const healthOf = (backup: Backup) => {
        if (backup.LastError !== '') {
            return 'critical';
        }
        if (backup.LastSuccess === null || isOverdue(backup)) {
            return 'warning';
        }
        return isChecked ? 'passing' : 'unknown';
    };
    return (
        <section>
            <h2>Backups in {dc}</h2>
            <ul class="overview-list card" aria-label="Backups">
                {value.map((backup) => (
                    <li key={backup.Destination} class="overview-finding">
                        <Status health={healthOf(backup)} bare />
                        <div>
                            <p class="overview-name">
                                <Visible text={backup.Destination} />
                            </p>
                            <p class="soft" title={backup.LastSuccess ? clockTime(backup.LastSuccess) : undefined}>
                                {backup.LastSuccess
                                    ? `Last snapshot ${lengthOf(now - Date.parse(backup.LastSuccess))} ago`
                                    : 'No snapshot yet'}
                            </p>
                            {backup.LastError !== '' && <p class="short text">{backup.LastError}</p>}
                        </div>
                    </li>
                ))}
            </ul>
        </section>
    );
}
