import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { readTree } from '../../api/keys';
import { Action } from '../../part/Action';
import { confirm } from '../../part/dialogs';
import { Icon } from '../../part/Icon';
import { Menu, type MenuItem } from '../../part/Menu';
import { attempt } from '../../part/notices';
import { folderOf, keyPath } from '../../route/address';
import { useDatacenter, useNavigate } from '../../route/router';
import { toWriteAny, toWriteFolder } from '../../session/permissions';
import { exportFileOf } from '../../text/keyFile';
import { counted } from '../../text/numbers';
import { CopyOrMove } from './CopyOrMove';
import { download, fileName } from './download';
import { ImportKeys } from './ImportKeys';
import { removeFolder } from './removal';

export function FolderActions({ folder }: { folder: string }): JSX.Element {
    const datacenter = useDatacenter();
    const go = useNavigate();
    const [dialog, setDialog] = useState<'copy' | 'move' | 'import' | undefined>(undefined);
    const close = () => setDialog(undefined);
    const save = async () => {
        const { pairs, warning } = await readTree(folder, datacenter);
        const partial = {
            title: 'Export only the keys that you can read?',
            text: `${warning} Do not use this export as a backup.`,
            action: `Export ${counted(pairs.length, 'key')}`,
        };
        if (warning === undefined || (await confirm(partial))) {
            download(`${fileName(folder)}.json`, exportFileOf(pairs));
        }
    };
    const remove = async () => {
        if (await removeFolder(folder, datacenter)) {
            go(keyPath({ action: 'folder', key: folderOf(folder.slice(0, -1)) }));
        }
    };
    const onAll: readonly MenuItem[] = [
        { name: 'Export', icon: 'download', onChoose: () => void attempt(save) },
        { name: 'Import', icon: 'upload', needs: toWriteAny('key'), onChoose: () => setDialog('import') },
    ];
    const onFolder: readonly MenuItem[] = [
        { name: 'Duplicate', icon: 'copy', needs: toWriteAny('key'), onChoose: () => setDialog('copy') },
        { name: 'Rename or move', icon: 'edit', needs: toWriteFolder(folder), onChoose: () => setDialog('move') },
        ...onAll,
        {
            name: 'Delete',
            icon: 'trash',
            isDangerous: true,
            needs: toWriteFolder(folder),
            onChoose: () => void remove(),
        },
    ];
    return (
        <>
            <Action needs={toWriteAny('key')} to={keyPath({ action: 'create', key: folder })}>
                <Icon name="plus" size={16} />
                New key
            </Action>
            {/* The root has no Delete item, so a stray click cannot delete every key. Use the CLI for that. */}
            <Menu name="Folder" items={folder === '' ? onAll : onFolder} />
            {(dialog === 'copy' || dialog === 'move') && (
                <CopyOrMove from={folder} isMove={dialog === 'move'} onClose={close} />
            )}
            {dialog === 'import' && <ImportKeys onClose={close} />}
        </>
    );
}
