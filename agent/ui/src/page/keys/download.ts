export function download(name: string, content: Uint8Array<ArrayBuffer> | string): void {
    const url = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
    const link = document.createElement('a');
    link.href = url;
    link.download = name;
    link.click();
    // The browser has started the download by then.
    setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** The download file name for a key or folder: its last path segment. */
export function fileName(key: string): string {
    return key.split('/').filter(Boolean).at(-1) ?? 'keys';
}
