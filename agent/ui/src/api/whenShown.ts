/** Waits until the tab is visible or the signal aborts. Background tabs send no requests. */
export function whenShown(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
        const end = () => {
            if (document.visibilityState === 'visible' || signal.aborted) {
                document.removeEventListener('visibilitychange', end);
                signal.removeEventListener('abort', end);
                resolve();
            }
        };
        document.addEventListener('visibilitychange', end);
        signal.addEventListener('abort', end);
        end();
    });
}
