import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { read, request, withQuery } from '../../api/client';
import type { Session } from '../../api/records';
import { Action } from '../../part/Action';
import { Copy } from '../../part/Copy';
import { confirm } from '../../part/dialogs';
import { Icon } from '../../part/Icon';
import { attempt } from '../../part/notices';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { toWrite, toWriteAny } from '../../session/permissions';

/** Shows the session that holds a key's lock, with a button to destroy it. */
export function Lock({ id, name }: { id: string; name: string }): JSX.Element {
    const datacenter = useDatacenter();
    const [session, setSession] = useState<Session | undefined>(undefined);
    useEffect(() => {
        const abort = new AbortController();
        const path = withQuery(`/v1/session/info/${id}`, { dc: datacenter });
        read<readonly Session[] | null>(path, { signal: abort.signal })
            .then(({ value }) => setSession(value?.[0]))
            // Users who cannot read sessions still see that the key is locked.
            .catch(() => abort.signal.aborted || setSession(undefined));
        return () => abort.abort();
    }, [id, datacenter]);

    const end = async () => {
        const isDeleting = session?.Behavior === 'delete';
        const isConfirmed = await confirm({
            title: 'Destroy this session?',
            text: isDeleting
                ? `This session deletes its keys when it ends. ${name} and every other key it has locked will be deleted.`
                : `This releases the lock on ${name} and every other lock the session holds. Applications that rely on these locks must detect this and stop.${session ? '' : ' The session could not be read. If it has the behavior “delete”, these keys will also be deleted.'}`,
            action: isDeleting ? 'Destroy session and delete keys' : 'Destroy session',
            danger: true,
        });
        if (isConfirmed) {
            const path = withQuery(`/v1/session/destroy/${id}`, { dc: datacenter });
            await attempt(() => request(path, { method: 'PUT' }), 'Session destroyed.');
        }
    };
    return (
        <div class="key-lock row">
            <Icon name="lock" size={16} />
            <span class="key-lock-text">
                Locked by session {session?.Name ? <Visible text={session.Name} /> : <code>{id.slice(0, 8)}</code>}
                {session && (
                    <>
                        {' on '}
                        <Link to={`${pathOf('nodes', session.Node)}/lock-sessions`}>
                            <Visible text={session.Node} />
                        </Link>
                    </>
                )}
            </span>
            <Copy text={id} what="session ID" />
            <Action
                needs={session ? toWrite('session', session.Node) : toWriteAny('session')}
                class="button danger push no-print"
                onClick={end}
            >
                Destroy session
            </Action>
        </div>
    );
}
