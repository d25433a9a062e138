import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { isAbsent, useKey } from '../../api/keys';
import type { KeyPair } from '../../api/records';
import { Action } from '../../part/Action';
import { Copy } from '../../part/Copy';
import { focusOnceLoaded } from '../../part/focus';
import { Icon } from '../../part/Icon';
import { Menu } from '../../part/Menu';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { folderOf, keyHistoryPath, keyPath, valuePath } from '../../route/address';
import { Link, useDatacenter, useParameter } from '../../route/router';
import { toWrite, toWriteAny } from '../../session/permissions';
import { fromBase64, sizeText, textOf } from '../../text/bytes';
import { CopyOrMove } from './CopyOrMove';
import { download, fileName } from './download';
import './KeyPanel.css';
import { Tabs } from '../../part/Tabs';
import { KeyHistory } from '../history/ObjectHistory';
import { KeyReports } from '../reports/KeyReports';
import { Lock } from './Lock';
import { removeKey } from './removal';
import { TimeLeft } from './TimeLeft';
import { Value } from './Value';

/** Shows a key's current value and metadata. */
export function KeyPanel({ name }: { name: string }): JSX.Element {
    const [dialog, setDialog] = useState<'copy' | 'move' | undefined>(undefined);
    return (
        <>
            <Content name={name} onTransfer={setDialog} />
            {/* The dialog must outlive the key, which disappears before a move finishes. */}
            {dialog && <CopyOrMove from={name} isMove={dialog === 'move'} onClose={() => setDialog(undefined)} />}
        </>
    );
}

type OnTransfer = (kind: 'copy' | 'move') => void;

function Content({ name, onTransfer }: { name: string; onTransfer: OnTransfer }): JSX.Element {
    const { value: pair, error, expires } = useKey(name, useDatacenter());
    if (pair) {
        return <Panel pair={pair} expires={expires} onTransfer={onTransfer} />;
    }
    if (isAbsent(error)) {
        return (
            <div class="stack">
                <Empty title="Key not found">
                    <p>
                        <Visible text={name} /> was deleted or never existed.{' '}
                        <Link to={keyPath({ action: 'folder', key: folderOf(name) })}>Back to folder</Link>
                    </p>
                </Empty>
                <KeyHistory name={name} />
            </div>
        );
    }
    return error ? <Problem error={error} /> : <Loading />;
}

interface PanelProps {
    readonly pair: KeyPair;
    readonly expires: string | undefined;
    readonly onTransfer: OnTransfer;
}

function Panel({ pair, expires, onTransfer }: PanelProps): JSX.Element {
    const showsHistory = useParameter('tab')[0] === 'history';
    const datacenter = useDatacenter();
    const { Key: key, Value: value, Session: session } = pair;
    const bytes = useMemo(() => fromBase64(value ?? ''), [value]);
    const text = useMemo(() => textOf(bytes), [bytes]);
    return (
        <section ref={focusOnceLoaded} data-subject tabIndex={-1} class="key card" aria-label={`Value of ${key}`}>
            <header class="key-head row">
                <h2>
                    <Visible text={key.slice(folderOf(key).length) || key} />
                </h2>
                <Copy text={key} what="key name" />
                <div class="row push no-print">
                    <Action needs={toWrite('key', key)} to={keyPath({ action: 'edit', key })}>
                        <Icon name="edit" size={15} />
                        Edit
                    </Action>
                    <Menu
                        name="More"
                        isBare
                        items={[
                            {
                                name: 'Duplicate',
                                icon: 'copy',
                                needs: toWriteAny('key'),
                                onChoose: () => onTransfer('copy'),
                            },
                            {
                                name: 'Rename or move',
                                icon: 'edit',
                                needs: toWrite('key', key),
                                onChoose: () => onTransfer('move'),
                            },
                            { name: 'Download', icon: 'download', onChoose: () => download(fileName(key), bytes) },
                            {
                                name: 'Delete',
                                icon: 'trash',
                                isDangerous: true,
                                needs: toWrite('key', key),
                                onChoose: () => void removeKey(pair, datacenter),
                            },
                        ]}
                    />
                    <Link
                        to={keyPath({ action: 'folder', key: folderOf(key) })}
                        class="button bare"
                        aria-label="Close value"
                    >
                        <Icon name="close" size={16} />
                    </Link>
                </div>
            </header>
            <dl class="key-facts">
                <Fact name="Size">{sizeText(bytes.length)}</Fact>
                <Fact name="Flags">{pair.Flags}</Fact>
                <Fact name="Modify index">{pair.ModifyIndex}</Fact>
                <Fact name="Create index">{pair.CreateIndex}</Fact>
                {expires && (
                    <Fact name="Expires in">
                        <TimeLeft until={expires} />
                    </Fact>
                )}
            </dl>
            {session && <Lock id={session} name={key} />}
            <KeyReports pair={pair} />
            <Tabs
                label="Key views"
                base=""
                current={showsHistory ? keyHistoryPath(key) : valuePath(key)}
                tabs={[
                    { path: valuePath(key), name: 'Value' },
                    { path: keyHistoryPath(key), name: 'History' },
                ]}
            />
            {showsHistory ? <KeyHistory name={key} /> : <Value name={key} bytes={bytes} text={text} />}
        </section>
    );
}

function Fact({ name, children }: { name: string; children: ComponentChildren }): JSX.Element {
    return (
        <div>
            <dt>{name}</dt>
            <dd>{children}</dd>
        </div>
    );
}
