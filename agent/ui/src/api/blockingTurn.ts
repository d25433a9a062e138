/**
 * Decides which window may send blocking queries.
 *
 * A browser has six connections per server for all of its windows, and a blocking query holds one for a minute. Three
 * windows would take them all, and every other request would wait. So the window that was last opened, shown or focused
 * takes the turn, and the others poll. If two take it at the same moment, both poll. A Web Lock would also pass the turn
 * on when a window closes, but is not available over plain HTTP.
 */
let hasTurn = true;

export const mayBlock = () => hasTurn;

/** Starts to take part. Calls `onLoss` when this window must end its blocking queries. */
export function shareTurn(onLoss: () => void): void {
    const windows = new BroadcastChannel('praetor-blocking-queries');
    windows.onmessage = () => {
        if (hasTurn) {
            hasTurn = false;
            onLoss();
        }
    };
    const take = () => {
        if (document.visibilityState === 'visible') {
            hasTurn = true;
            windows.postMessage(null);
        }
    };
    document.addEventListener('visibilitychange', take);
    window.addEventListener('focus', take);
    take();
}
