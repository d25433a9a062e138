import type { Page } from '@playwright/test';

/** Lets the next write to a matching URL reach the agent, and drops its response. */
export async function dropNextWrite(page: Page, url: string): Promise<void> {
    let isDropped = false;
    await page.route(url, async (route) => {
        if (isDropped || route.request().method() === 'GET') {
            return route.fallback();
        }
        isDropped = true;
        await route.fetch();
        return route.abort('connectionreset');
    });
}
