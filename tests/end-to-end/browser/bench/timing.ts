import type { Page } from '@playwright/test';

export interface Times {
    /** Milliseconds from the end of the document response until the first row is painted. */
    readonly sinceDocument: number;
    /** Milliseconds from the end of the largest API response, which is the list, until the first row is painted. */
    readonly sinceResponse: number;
    /** CPU milliseconds of the page's main thread for the whole load. Other work on the machine affects it least. */
    readonly cpu: number;
}

/** Opens a list page and measures the time until its first row is painted. */
export async function firstRow(page: Page, address: string): Promise<Times> {
    await page.addInitScript(() => {
        const observer = new MutationObserver(() => {
            if (document.querySelector('.list-row') !== null) {
                observer.disconnect();
                // The row is painted in the next frame, so a task queued from that frame runs once it is on screen.
                requestAnimationFrame(() =>
                    setTimeout(() => {
                        document.documentElement.dataset.firstRow = String(performance.now());
                    }),
                );
            }
        });
        observer.observe(document, { childList: true, subtree: true });
    });
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
    await page.goto(address);
    await page.locator('[data-first-row]').waitFor();
    const { metrics } = await devTools.send('Performance.getMetrics');
    const cpu = 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
    await devTools.detach();
    const times = await page.evaluate(() => {
        const shown = Number(document.documentElement.dataset.firstRow);
        const [document_] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
        const responses = (performance.getEntriesByType('resource') as PerformanceResourceTiming[]).filter(
            ({ name, responseEnd }) => name.includes('/v1/') && responseEnd < shown,
        );
        const [list] = responses.sort((a, b) => b.decodedBodySize - a.decodedBodySize);
        return {
            sinceDocument: shown - (document_?.responseEnd ?? 0),
            sinceResponse: shown - (list?.responseEnd ?? 0),
        };
    });
    return { ...times, cpu };
}

/** Pixels per frame of a fast swipe. */
const SWIPE = 100;

export interface Frames {
    /** The fraction of frames that missed a screen refresh. */
    readonly late: number;
    /** The longest gap between frames, in milliseconds. Users see it as stutter. */
    readonly longest: number;
}

/** Scrolls through a long list for five seconds. */
export async function scroll(page: Page): Promise<Frames> {
    return page.evaluate(
        (swipe) =>
            new Promise<Frames>((resolve) => {
                const frames: number[] = [];
                let last = performance.now();
                const end = last + 5_000;
                const step = (now: number) => {
                    frames.push(now - last);
                    last = now;
                    window.scrollBy({ top: swipe, behavior: 'instant' });
                    if (now < end) {
                        requestAnimationFrame(step);
                    } else {
                        const late = frames.filter((time) => time > 25).length / frames.length;
                        resolve({ late, longest: Math.max(...frames) });
                    }
                };
                requestAnimationFrame(step);
            }),
        SWIPE,
    );
}
